package datapunk.lake.timeline.entry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records of one play in several sources, such as Spotify's two exports and a scrobble. Two different
 * records of one source are two plays, unless they are {@linkplain Scrobble scrobbles} of one. The order of the records
 * does not matter.
 */
public final class PlayMatcher<T extends PlayRecord> {
    /** Spotify's start is too late by the length of any pause, and a scrobble may have the start or the end. */
    private static final long TOLERANCE = Duration.ofMinutes(10).toMillis();

    /** Bounds the work for a flood of plays with one title. */
    private static final int MAX_CANDIDATES = 64;

    /** The sources with the most exact times; others follow. */
    private static final List<String> PRECEDENCE = List.of("spotify", "spotify.account", "netflix");

    private final List<List<T>> plays;

    /** The candidates by the hash of their title, each chain with the earliest first. */
    private final @Nullable Candidate[] chains;

    /** A play to which later records may belong. */
    private static final class Candidate {
        final Object title;
        final PlayRecord earliest;
        final int position;
        long end;

        @Nullable
        Candidate next;

        Candidate(Object title, PlayRecord earliest, int position) {
            this.title = title;
            this.earliest = earliest;
            this.position = position;
            end = earliest.end();
        }
    }

    private PlayMatcher(int records) {
        plays = new ArrayList<>(records);
        chains = new Candidate[Integer.highestOneBit(records + 1)];
    }

    /** The plays, each with all its records, the most exact first. */
    public static <T extends PlayRecord> List<List<T>> match(Collection<T> records) {
        List<T> sorted = new ArrayList<>(records);
        sorted.sort(PlayMatcher::compare);
        var matcher = new PlayMatcher<T>(sorted.size());
        T previous = null;
        for (T record : sorted) {
            if (previous == null || !isRepeated(previous, record)) {
                previous = record;
                if (!matcher.joinOrRegister(record)) {
                    matcher.plays.add(List.of(record));
                }
            }
        }
        return matcher.plays;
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

    /** Adds a record to the first play that it belongs to, or else makes it a candidate and returns false. */
    private boolean joinOrRegister(T record) {
        Object title = record.identifyTitle();
        if (title == null) {
            return false;
        }
        int chain = title.hashCode() & (chains.length - 1);
        Candidate last = null;
        Candidate oldest = null;
        int count = 0;
        for (Candidate known = chains[chain]; known != null; known = known.next) {
            if (known.end < record.start() - TOLERANCE) {
                link(chain, last, known.next);
                continue;
            }
            last = known;
            if (known.title.equals(title)) {
                if (join(known, record)) {
                    return true;
                }
                oldest = oldest == null ? known : oldest;
                count++;
            }
        }
        if (oldest != null && count == MAX_CANDIDATES) {
            oldest.end = Long.MIN_VALUE;
        }
        link(chain, last, new Candidate(title, record, plays.size()));
        return false;
    }

    private void link(int chain, @Nullable Candidate before, @Nullable Candidate next) {
        if (before == null) {
            chains[chain] = next;
        } else {
            before.next = next;
        }
    }

    private boolean join(Candidate known, T record) {
        List<T> play = plays.get(known.position);
        for (int i = 0; i < play.size(); i++) {
            if (play.get(i).source().equals(record.source()) && !isScrobbledAgain(play.get(i), record)) {
                return false;
            }
        }
        if (!record.hasArtistOf(known.earliest)) {
            return false;
        }
        known.end = Math.max(known.end, record.end());
        plays.set(known.position, insert(play, record));
        return true;
    }

    private static boolean isScrobbledAgain(PlayRecord earlier, PlayRecord later) {
        return Scrobble.isSource(later.source())
                && earlier.findScrobble()
                        .flatMap(first -> later.findScrobble()
                                .filter(second -> first.isSamePlay(second, later.start() - earlier.start())))
                        .isPresent();
    }

    private List<T> insert(List<T> play, T record) {
        if (play.size() == 1) {
            T other = play.get(0);
            return rank(record) < rank(other) ? List.of(record, other) : List.of(other, record);
        }
        List<T> longer = new ArrayList<>(play);
        longer.add(record);
        longer.sort(Comparator.comparingInt(PlayMatcher::rank));
        return longer;
    }

    private static int rank(PlayRecord play) {
        int at = PRECEDENCE.indexOf(play.source());
        return at < 0 ? PRECEDENCE.size() : at;
    }
}
