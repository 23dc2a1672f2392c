package datapunk.lake.store.query.life;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.timeline.life.Localities;
import datapunk.lake.timeline.life.TownName;
import datapunk.lake.timeline.move.CorrectedRoute;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.route.Waypoint;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Lists the uncorrected moves that have the same mode, ends and speed as a given one. */
public final class SimilarMovesAnswer {
    private static final String COLUMNS =
            "s.mode, s.detail, s.metres, s.corrected, s.path[1:2] || s.path[cardinality(s.path) - 1:]";
    private static final int BYTES_PER_MOVE = 250;

    /** A move with only the ends of its path. */
    private record Outline(String mode, String detail, int metres, boolean isCorrected, Waypoint from, Waypoint to) {
        long middle() {
            return (from.time() + to.time()) / 2;
        }

        boolean hasModeOf(Outline other) {
            return mode.equals(other.mode) && detail.equals(other.detail);
        }
    }

    private SimilarMovesAnswer() {}

    /** Answers with the moves that are nearest in time first, because habits change over the years. */
    public static Answer list(LakeSnapshot snapshot, Question.SimilarMoves question) {
        List<Outline> similar = findSimilar(snapshot, question.period());
        var localities = new Localities(Gazetteer.load());
        long generation = snapshot.rows("derived").iterator().next().getLong(0);
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("moves");
            for (Outline move : similar.subList(0, Math.min(similar.size(), question.limit()))) {
                Locality locality = localities.at(move.from.lon(), move.from.lat());
                out.writeStartObject();
                out.writeStringField("start", LifeJson.text(move.from.time()));
                out.writeStringField("end", LifeJson.text(move.to.time()));
                out.writeNumberField("metres", move.metres);
                out.writeStringField("town", TownName.of(locality).town());
                out.writeStringField("zone", locality.timeZone());
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeNumberField("total", similar.size());
            out.writeNumberField("generation", generation);
        });
    }

    private static List<Outline> findSimilar(LakeSnapshot snapshot, Period period) {
        Predicate<Outline> isGiven = move -> move.middle() >= period.from() && move.middle() < period.to();
        List<Outline> given = read(snapshot, period, isGiven);
        if (given.isEmpty()) {
            return List.of();
        }
        Outline first = given.getFirst();
        if (!given.stream().allMatch(first::hasModeOf)) {
            throw Fault.user(
                            "parameter-malformed",
                            "The period has moves with different modes. Set from and to to the times of one move.")
                    .exception();
        }
        var route = new CorrectedRoute(
                first.middle(),
                TravelMode.ofCode(first.mode),
                first.from,
                given.getLast().to,
                given.stream().mapToDouble(Outline::metres).sum());
        List<Outline> similar = read(
                snapshot,
                Period.ALWAYS,
                move -> !move.isCorrected
                        && !isGiven.test(move)
                        && move.hasModeOf(first)
                        && route.matches(move.from, move.to, move.metres));
        similar.sort(Comparator.comparingLong(move -> Math.abs(move.middle() - first.middle())));
        return similar;
    }

    private static List<Outline> read(LakeSnapshot snapshot, Period period, Predicate<Outline> isWanted) {
        List<Outline> moves = new ArrayList<>();
        LifeScan.rows(snapshot, "move", COLUMNS, period)
                .forEachRemaining(row -> toOutline(row).filter(isWanted).ifPresent(move -> {
                    snapshot.memory().add(BYTES_PER_MOVE);
                    moves.add(move);
                }));
        return moves;
    }

    private static Optional<Outline> toOutline(Row row) {
        Integer[] ends = row.getArrayOfIntegers(LifeScan.OWN + 4);
        if (ends.length < 4) {
            return Optional.empty();
        }
        return Optional.of(new Outline(
                row.getString(LifeScan.OWN),
                row.getString(LifeScan.OWN + 1),
                row.getInteger(LifeScan.OWN + 2),
                row.getBoolean(LifeScan.OWN + 3),
                Waypoint.at(LifeJson.millis(row, LifeScan.START), ends[0], ends[1]),
                Waypoint.at(LifeJson.millis(row, LifeScan.END), ends[2], ends[3])));
    }
}
