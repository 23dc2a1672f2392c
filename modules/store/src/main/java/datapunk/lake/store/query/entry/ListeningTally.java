package datapunk.lake.store.query.entry;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ListeningResult;
import datapunk.lake.bus.store.ListeningResult.Ranked;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.timeline.entry.Play;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts plays by artist, track and show. */
final class ListeningTally {

    /** So many rows leave room for the plays that are being read, with the default heap. */
    private static final int MAX_ROWS = 200_000;

    /** Bytes of a row beside its texts. */
    private static final int ROW_BYTES = 200;

    private final EntryMemory budget;
    private final ListeningResult result = new ListeningResult();
    private final Map<String, Count> artists = new HashMap<>();
    private final Map<String, Count> tracks = new HashMap<>();
    private final Map<String, Count> shows = new HashMap<>();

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

        Ranked toRow() {
            return new Ranked(name, artist, plays, millis);
        }
    }

    ListeningTally(EntryMemory budget) {
        this.budget = budget;
    }

    /** Counts a play of audio, given as its records with the most exact first. */
    void add(List<Told> records) {
        records.forEach(told -> result.addSource(told.entry().source()));
        Told best = records.getFirst();
        Play play = best.play().orElseThrow();
        long length = best.entry().end() - best.entry().start();
        if (play.isSkipped()) {
            result.addSkipped();
            return;
        }
        result.addPlay(length);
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
        result.addList("artists", artists.size(), artists.values().stream().map(Count::toRow), limit);
        result.addList("tracks", tracks.size(), tracks.values().stream().map(Count::toRow), limit);
        result.addList("shows", shows.size(), shows.values().stream().map(Count::toRow), limit);
        result.write(out);
    }
}
