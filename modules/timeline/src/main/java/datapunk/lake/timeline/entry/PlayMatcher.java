package datapunk.lake.timeline.entry;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the records of one play in several sources, such as Spotify's two exports and a scrobble. Two different
 * records of one source are always two plays. The order of the records does not matter.
 */
public final class PlayMatcher {
    /** Spotify's start is too late by the length of any pause, and a scrobble may have the start or the end. */
    private static final long TOLERANCE = Duration.ofMinutes(10).toMillis();

    /** Bounds the work for a flood of plays with one title. */
    private static final int MAX_CANDIDATES = 64;

    /** The sources with the most exact times; others follow. */
    private static final List<String> PRECEDENCE = List.of("spotify", "spotify.account", "netflix");

    private static final Comparator<Play> ORDER = Comparator.comparing(Play::entry, EntryMerger.ORDER);
    private static final Comparator<Play> BEST_FIRST =
            Comparator.comparingInt(PlayMatcher::rank).thenComparing(ORDER);

    private record Title(boolean isAudio, String key) {}

    private PlayMatcher() {}

    /** The plays, each with all its records, the most exact first. */
    public static List<List<Play>> match(Collection<Play> records) {
        List<List<Play>> plays = new ArrayList<>();
        Map<Title, Deque<List<Play>>> recent = new HashMap<>();
        Entry previous = null;
        for (Play record : records.stream().sorted(ORDER).toList()) {
            if (record.entry().equals(previous)) {
                continue;
            }
            previous = record.entry();
            var title = new Title(record.medium().isAudio(), record.titleKey());
            Deque<List<Play>> candidates = recent.computeIfAbsent(title, _ -> new ArrayDeque<>(1));
            candidates.removeIf(play -> isOver(play, record.entry().start()));
            Optional<List<Play>> same = title.key().isEmpty() ? Optional.empty() : findSame(record, candidates);
            if (same.isPresent()) {
                same.get().add(record);
            } else {
                plays.add(new ArrayList<>(List.of(record)));
                candidates.add(plays.getLast());
            }
            if (candidates.size() > MAX_CANDIDATES) {
                candidates.remove();
            }
        }
        plays.forEach(play -> play.sort(BEST_FIRST));
        return plays;
    }

    private static boolean isOver(List<Play> play, long time) {
        for (Play known : play) {
            if (time - known.entry().end() <= TOLERANCE) {
                return false;
            }
        }
        return true;
    }

    private static Optional<List<Play>> findSame(Play record, Deque<List<Play>> candidates) {
        for (List<Play> play : candidates) {
            if (!hasSource(play, record.entry().source()) && haveSameArtist(record, play.getFirst())) {
                return Optional.of(play);
            }
        }
        return Optional.empty();
    }

    private static boolean hasSource(List<Play> play, String source) {
        for (Play known : play) {
            if (known.entry().source().equals(source)) {
                return true;
            }
        }
        return false;
    }

    /** Some services name only the first artist of a track, and others all. */
    private static boolean haveSameArtist(Play a, Play b) {
        if (a.artist().equals(b.artist())) {
            return true;
        }
        String one = Play.fold(a.artist());
        String other = Play.fold(b.artist());
        return one.contains(other) || other.contains(one);
    }

    private static int rank(Play play) {
        int at = PRECEDENCE.indexOf(play.entry().source());
        return at < 0 ? PRECEDENCE.size() : at;
    }
}
