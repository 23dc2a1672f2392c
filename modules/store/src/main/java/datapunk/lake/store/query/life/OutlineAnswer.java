package datapunk.lake.store.query.life;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.store.ways.PlaceId;
import datapunk.lake.timeline.life.Countries;
import datapunk.lake.timeline.life.LocalDay;
import datapunk.lake.timeline.life.LocalDays;
import datapunk.lake.timeline.life.Localities;
import datapunk.lake.timeline.life.Night;
import datapunk.lake.timeline.life.Position;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Encodes a {@link Question.Outline}. */
public final class OutlineAnswer {
    private final Map<Position, Integer> sites = new LinkedHashMap<>();

    private final boolean withMoves;

    private OutlineAnswer(boolean withMoves) {
        this.withMoves = withMoves;
    }

    /** Writes the outline. The ends of journeys that count for a country are among the stays. */
    public static Answer write(LakeSnapshot snapshot, Question.Outline question) {
        Period around = LifeAnswer.around(question.period());
        List<Stay> stays = LifeScan.stays(snapshot, around);
        List<Move> moves = LifeScan.moves(snapshot, around);
        Map<Position, String> names = new HashMap<>();
        snapshot.rows("places")
                .forEach(row ->
                        names.put(new Position(row.getInteger("lon"), row.getInteger("lat")), row.getString("name")));
        return JsonAnswer.of(snapshot, out -> {
            new OutlineAnswer(question.withMoves()).writeTimeline(out, stays, moves, names);
            out.writeBooleanField("earlier", hasTimeline(snapshot, new Period(Long.MIN_VALUE, around.from())));
            out.writeBooleanField("later", hasTimeline(snapshot, new Period(around.to(), Long.MAX_VALUE)));
        });
    }

    private void writeTimeline(JsonGenerator out, List<Stay> stays, List<Move> moves, Map<Position, String> names)
            throws IOException {
        var localities = new Localities(Gazetteer.load());
        List<LocalDay> days = LocalDays.of(stays, moves, localities);
        Set<Stay> counted = new LinkedHashSet<>(Countries.counted(stays, moves));
        List<Stay> all = Stream.concat(stays.stream(), counted.stream())
                .distinct()
                .sorted(Comparator.comparingLong(Stay::start))
                .toList();
        writeTuples(
                out,
                "days",
                days,
                day -> List.of(
                        day.date().toEpochDay(),
                        day.start(),
                        day.end(),
                        day.zone().getId()));
        writeTuples(
                out,
                "stays",
                all,
                stay -> List.of(stay.start(), stay.end(), addSite(stay.lon(), stay.lat()), counted.contains(stay)));
        writeTuples(out, "moves", withMoves ? moves : List.<Move>of(), move -> {
            int[] path = move.path().lonLats();
            int from = path.length < 2 ? -1 : addSite(path[0], path[1]);
            int to = path.length < 2 ? -1 : addSite(path[path.length - 2], path[path.length - 1]);
            return List.of(move.start(), move.end(), from, to, move.mode().code(), move.metres());
        });
        writeTuples(
                out,
                "nights",
                Night.of(days, stays, moves, localities),
                night -> List.of(
                        night.date().toEpochDay(),
                        addSite(night.stay().lon(), night.stay().lat())));
        writeTuples(out, "sites", sites.keySet(), site -> {
            String id = names.containsKey(site) ? PlaceId.of(site.lon(), site.lat()) : "";
            return List.of(site.lon(), site.lat(), id, names.getOrDefault(site, ""));
        });
    }

    /** Writes a field with one array of numbers, texts and flags for each element. */
    private static <T> void writeTuples(
            JsonGenerator out, String name, Collection<T> elements, Function<T, List<?>> tuple) throws IOException {
        out.writeArrayFieldStart(name);
        for (T element : elements) {
            out.writeStartArray();
            for (Object value : tuple.apply(element)) {
                out.writeObject(value);
            }
            out.writeEndArray();
        }
        out.writeEndArray();
    }

    private int addSite(int lon, int lat) {
        return sites.computeIfAbsent(new Position(lon, lat), _ -> sites.size());
    }

    private static boolean hasTimeline(LakeSnapshot snapshot, Period period) {
        return period.from() < period.to()
                && Stream.of("stay", "move")
                        .anyMatch(table -> LifeScan.rows(snapshot, table, "0", period, 0, Optional.empty())
                                .hasNext());
    }
}
