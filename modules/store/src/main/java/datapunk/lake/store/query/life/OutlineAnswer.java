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
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Encodes a {@link Question.Outline}. */
public final class OutlineAnswer {
    private final Map<Position, Integer> sites = new LinkedHashMap<>();

    private final Map<String, Integer> words = new LinkedHashMap<>();
    private final Question.Outline question;

    private OutlineAnswer(Question.Outline question) {
        this.question = question;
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
            new OutlineAnswer(question).writeTimeline(out, stays, moves, names);
            out.writeBooleanField("earlier", hasTimeline(snapshot, new Period(Long.MIN_VALUE, around.from())));
            out.writeBooleanField("later", hasTimeline(snapshot, new Period(around.to(), Long.MAX_VALUE)));
        });
    }

    private void writeTimeline(JsonGenerator out, List<Stay> stays, List<Move> moves, Map<Position, String> names)
            throws IOException {
        var localities = new Localities(Gazetteer.load());
        List<LocalDay> days = LocalDays.of(stays, moves, localities);
        writeTable(out, "days", days, day -> new long[] {
            day.date().toEpochDay(), day.start(), day.end(), addWord(day.zone().getId())
        });
        writeTable(out, "stays", mergeStays(stays, Countries.counted(stays, moves)), Function.identity());
        writeTable(out, "moves", question.withMoves() ? moves : List.<Move>of(), move -> {
            int[] path = move.path().lonLats();
            int from = path.length < 2 ? -1 : addSite(path[0], path[1]);
            int to = path.length < 2 ? -1 : addSite(path[path.length - 2], path[path.length - 1]);
            return new long[] {
                move.start(), move.end(), from, to, addWord(move.mode().code()), move.metres()
            };
        });
        List<Night> nights = question.withNights() ? Night.of(days, stays, moves, localities) : List.of();
        writeTable(out, "nights", nights, night -> new long[] {
            night.date().toEpochDay(), addSite(night.stay().lon(), night.stay().lat())
        });
        out.writeFieldName("words");
        out.writeArray(words.keySet().toArray(String[]::new), 0, words.size());
        out.writeArrayFieldStart("sites");
        for (Position site : sites.keySet()) {
            out.writeStartArray();
            out.writeNumber(site.lon());
            out.writeNumber(site.lat());
            out.writeString(names.containsKey(site) ? PlaceId.of(site.lon(), site.lat()) : "");
            out.writeString(names.getOrDefault(site, ""));
            out.writeEndArray();
        }
        out.writeEndArray();
    }

    /** Returns one row for each start in two ordered lists. A real stay wins over the end of a journey. */
    private List<long[]> mergeStays(List<Stay> stays, List<Stay> counted) {
        List<long[]> rows = new ArrayList<>(stays.size());
        int real = 0;
        int next = 0;
        while (real < stays.size() || next < counted.size()) {
            boolean isReal = real < stays.size()
                    && (next == counted.size()
                            || stays.get(real).start() <= counted.get(next).start());
            Stay stay = isReal ? stays.get(real++) : counted.get(next);
            boolean counts = false;
            while (next < counted.size() && counted.get(next).start() == stay.start()) {
                counts |= counted.get(next++).equals(stay);
            }
            rows.add(new long[] {stay.start(), stay.end(), addSite(stay.lon(), stay.lat()), counts ? 1 : 0});
        }
        return rows;
    }

    private static <T> void writeTable(JsonGenerator out, String name, List<T> elements, Function<T, long[]> row)
            throws IOException {
        int columns = elements.isEmpty() ? 0 : row.apply(elements.getFirst()).length;
        var table = ByteBuffer.allocate(elements.size() * columns * Long.BYTES);
        for (T element : elements) {
            for (long number : row.apply(element)) {
                table.putLong(number);
            }
        }
        out.writeBinaryField(name, table.array());
    }

    private int addWord(String word) {
        return words.computeIfAbsent(word, _ -> words.size());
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
