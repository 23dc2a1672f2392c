package datapunk.lake.timeline.entry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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

    private PlayMatcher() {}

    /** The plays, each with all its records, the most exact first. */
    public static <T extends PlayRecord> List<List<T>> match(Collection<T> records) {
        List<T> sorted = new ArrayList<>(records);
        sorted.sort(PlayMatcher::compare);
        List<List<T>> plays = new ArrayList<>(sorted.size());
        Map<Object, List<List<T>>> recent = new HashMap<>();
        long allOver = Long.MIN_VALUE;
        T previous = null;
        for (T record : sorted) {
            if (previous != null && isRepeated(previous, record)) {
                continue;
            }
            previous = record;
            if (record.start() > allOver) {
                recent = new HashMap<>();
            }
            allOver = Math.max(allOver, record.end() + TOLERANCE);
            Object title = record.identifyTitle();
            List<List<T>> candidates =
                    title == null ? new ArrayList<>(1) : recent.computeIfAbsent(title, _ -> new ArrayList<>(1));
            List<T> play = findSame(record, candidates);
            if (play == null) {
                play = new ArrayList<>(2);
                plays.add(play);
                candidates.add(play);
            }
            play.add(record);
            if (candidates.size() > MAX_CANDIDATES) {
                candidates.removeFirst();
            }
        }
        for (List<T> play : plays) {
            if (play.size() > 1) {
                play.sort((a, b) -> rank(a) - rank(b));
            }
        }
        return plays;
    }

    private static int compare(PlayRecord a, PlayRecord b) {
        if (a.start() != b.start()) {
            return Long.compare(a.start(), b.start());
        }
        int order = a.source().compareTo(b.source());
        return order != 0 ? order : a.id().compareTo(b.id());
    }

    private static boolean isRepeated(PlayRecord a, PlayRecord b) {
        return a.end() == b.end() && compare(a, b) == 0 && Objects.equals(a.identifyTitle(), b.identifyTitle());
    }

    /** Drops the candidates that are over, and returns the first one that the record belongs to. */
    private static <T extends PlayRecord> @Nullable List<T> findSame(T record, List<List<T>> candidates) {
        for (int i = candidates.size() - 1; i >= 0; i--) {
            if (isOver(candidates.get(i), record.start())) {
                candidates.remove(i);
            }
        }
        for (List<T> play : candidates) {
            if (!hasSource(play, record.source()) && record.hasArtistOf(play.getFirst())) {
                return play;
            }
        }
        return null;
    }

    private static boolean isOver(List<? extends PlayRecord> play, long time) {
        for (PlayRecord known : play) {
            if (time - known.end() <= TOLERANCE) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasSource(List<? extends PlayRecord> play, String source) {
        for (PlayRecord known : play) {
            if (known.source().equals(source)) {
                return true;
            }
        }
        return false;
    }

    private static int rank(PlayRecord play) {
        int at = PRECEDENCE.indexOf(play.source());
        return at < 0 ? PRECEDENCE.size() : at;
    }
}
