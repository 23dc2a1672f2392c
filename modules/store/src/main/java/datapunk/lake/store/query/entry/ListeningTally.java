package datapunk.lake.store.query.entry;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.timeline.entry.Play;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;

/** Counts plays by artist, track and show. */
final class ListeningTally {

    /** So many rows leave room for the plays that are being read, with the default heap. */
    private static final int MAX_ROWS = 200_000;

    /** Bytes of a row beside its texts. */
    private static final int ROW_BYTES = 200;

    private static final Comparator<Count> MOST_FIRST = Comparator.<Count>comparingLong(count -> -count.plays)
            .thenComparingLong(count -> -count.millis)
            .thenComparing(count -> count.name)
            .thenComparing(count -> count.artist);

    private final EntryMemory budget;
    private final Count total = new Count("", "");
    private final Map<String, Count> artists = new HashMap<>();
    private final Map<String, Count> tracks = new HashMap<>();
    private final Map<String, Count> shows = new HashMap<>();
    private final Set<String> sources = new TreeSet<>();
    private long skipped;
    private long withoutLength;

    private static final class Count {
        private final String name;
        private final String artist;
        private long plays;
        private long millis;

        Count(String name, String artist) {
            this.name = name;
            this.artist = artist;
        }

        void add(long length) {
            plays++;
            millis += length;
        }

        void write(JsonGenerator out) throws IOException {
            out.writeNumberField("plays", plays);
            out.writeNumberField("seconds", Math.round(millis / 1000.0));
        }
    }

    ListeningTally(EntryMemory budget) {
        this.budget = budget;
    }

    /** Counts a play of audio, given as its records with the most exact first. */
    void add(List<Told> records) {
        records.forEach(told -> sources.add(told.entry().source()));
        Told best = records.getFirst();
        Play play = best.play().orElseThrow();
        long length = best.entry().end() - best.entry().start();
        if (play.isSkipped()) {
            skipped++;
            return;
        }
        withoutLength += length > 0 ? 0 : 1;
        total.add(length);
        if (play.medium() == Medium.MUSIC) {
            String artist = Play.fold(play.artist());
            String artistName = count(artists, artist, play.artist(), "", length);
            count(tracks, artist + '\0' + play.titleKey(), best.entry().title(), artistName, length);
        } else {
            count(shows, Play.fold(best.details().text()), best.details().text(), "", length);
        }
    }

    /** Returns the name as it was first written. Plays without a name are only in the totals. */
    private String count(Map<String, Count> counts, String key, String name, String artist, long length) {
        if (name.isEmpty()) {
            return name;
        }
        Count count = counts.computeIfAbsent(key, _ -> {
            if (artists.size() + tracks.size() + shows.size() >= MAX_ROWS) {
                throw Fault.user(
                                "too-many-entries",
                                "This period has more than 200,000 different tracks, artists and shows. Choose a shorter one.")
                        .exception();
            }
            budget.reserve(ROW_BYTES + (2L * (key.length() + name.length())));
            return new Count(name, artist);
        });
        count.add(length);
        return count.name;
    }

    /** Writes the totals and the first rows of each list. */
    void write(JsonGenerator out, int limit) throws IOException {
        total.write(out);
        out.writeNumberField("plays_without_length", withoutLength);
        out.writeNumberField("skipped", skipped);
        writeTop(out, "artists", artists, limit);
        writeTop(out, "tracks", tracks, limit);
        writeTop(out, "shows", shows, limit);
        out.writeFieldName("sources");
        out.writeArray(sources.toArray(String[]::new), 0, sources.size());
    }

    private static void writeTop(JsonGenerator out, String name, Map<String, Count> counts, int limit)
            throws IOException {
        out.writeNumberField("total_" + name, counts.size());
        out.writeArrayFieldStart(name);
        var top = new PriorityQueue<>(MOST_FIRST.reversed());
        for (Count count : counts.values()) {
            if (top.size() < limit || MOST_FIRST.compare(count, top.element()) < 0) {
                top.add(count);
            }
            if (top.size() > limit) {
                top.remove();
            }
        }
        for (Count count : top.stream().sorted(MOST_FIRST).toList()) {
            out.writeStartObject();
            out.writeStringField("name", count.name);
            if (!count.artist.isEmpty()) {
                out.writeStringField("artist", count.artist);
            }
            count.write(out);
            out.writeEndObject();
        }
        out.writeEndArray();
    }
}
