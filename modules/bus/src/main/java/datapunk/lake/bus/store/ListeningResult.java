package datapunk.lake.bus.store;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;

/** The result of {@link EntryQuestions.Listening}, which the store and the search index write in the same way. */
public final class ListeningResult {
    private static final Comparator<Ranked> MOST_FIRST = Comparator.<Ranked>comparingLong(row -> -row.plays())
            .thenComparingLong(row -> -row.millis())
            .thenComparing(Ranked::name)
            .thenComparing(Ranked::artist);

    private final Set<String> sources = new HashSet<>();
    private final List<Ranking> lists = new ArrayList<>();
    private long plays;
    private long millis;
    private long skipped;
    private long withoutLength;

    /** A row of a list. Only a track has an artist. */
    public record Ranked(String name, String artist, long plays, long millis) {}

    private record Ranking(String name, int total, List<Ranked> rows) {}

    /** Notes a source that has a record of a play. */
    public void addSource(String source) {
        sources.add(source);
    }

    /** Counts a play with its length in milliseconds, which is 0 if it is unknown. */
    public void addPlay(long length) {
        plays++;
        millis += length;
        withoutLength += length > 0 ? 0 : 1;
    }

    /** Counts a play that was too short. */
    public void addSkipped() {
        skipped++;
    }

    /** Adds a list with {@code total} names, of which it keeps the best candidates. */
    public void addList(String name, int total, Stream<Ranked> candidates, int limit) {
        var top = new PriorityQueue<>(MOST_FIRST.reversed());
        candidates.forEach(row -> {
            if (top.size() < limit || MOST_FIRST.compare(row, top.element()) < 0) {
                top.add(row);
            }
            if (top.size() > limit) {
                top.remove();
            }
        });
        lists.add(new Ranking(name, total, top.stream().sorted(MOST_FIRST).toList()));
    }

    /** Writes the fields of the response. */
    public void write(JsonGenerator out) throws IOException {
        writeCount(out, plays, millis);
        out.writeNumberField("plays_without_length", withoutLength);
        out.writeNumberField("skipped", skipped);
        for (Ranking list : lists) {
            out.writeNumberField("total_" + list.name(), list.total());
            out.writeArrayFieldStart(list.name());
            for (Ranked row : list.rows()) {
                out.writeStartObject();
                out.writeStringField("name", row.name());
                if (!row.artist().isEmpty()) {
                    out.writeStringField("artist", row.artist());
                }
                writeCount(out, row.plays(), row.millis());
                out.writeEndObject();
            }
            out.writeEndArray();
        }
        out.writeFieldName("sources");
        out.writeArray(sources.stream().sorted().toArray(String[]::new), 0, sources.size());
    }

    private static void writeCount(JsonGenerator out, long plays, long millis) throws IOException {
        out.writeNumberField("plays", plays);
        out.writeNumberField("seconds", Math.round(millis / 1000.0));
    }
}
