package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Works out when a person came to a spot and left it, which mostly happens between two fixes. */
final class Boundaries {
    /** Phones notice about so late that they are moved, and so soon that they rest; milliseconds. */
    private static final long AFTER_LAST_FIX = 300_000;

    private static final long BEFORE_FIRST_FIX = 100_000;
    /** Speed of a car on a motorway, metres a second. */
    private static final double FAST = 40;

    private static final double HALL = 20;

    private final Track track;
    private final @Nullable Spot[] spots;

    private Boundaries(Track track, @Nullable Spot[] spots) {
        this.track = track;
        this.spots = spots;
    }

    /** The visits of a track, for the spot of each fix; null means under way. */
    static List<Visit> visits(Track track, @Nullable Spot[] spots) {
        Boundaries boundaries = new Boundaries(track, spots);
        List<Visit> visits = new ArrayList<>();
        int next;
        for (int first = 0; first < spots.length; first = next) {
            Spot spot = spots[first];
            next = first + 1;
            while (next < spots.length && spots[next] == spot && !boundaries.isSilent(next)) {
                next++;
            }
            if (spot != null) {
                visits.add(new Visit(
                        spot,
                        boundaries.arrival(first, spot),
                        boundaries.departure(next - 1, spot),
                        Centre.of(track, first, next, spot)));
            }
        }
        return visits;
    }

    /** Whether a phone was silent for so long before a fix that nobody knows where its owner was. */
    private boolean isSilent(int fix) {
        return track.seconds(fix - 1, fix) > Track.SILENCE;
    }

    private long arrival(int first, Spot spot) {
        if (first == 0) {
            return track.time(0);
        }
        double pause = track.seconds(first - 1, first);
        double away = track.metresTo(first - 1, spot.lon(), spot.lat());
        Spot before = spots[first - 1];
        if (Silence.isGap(track, first, before == null ? away : before.metresTo(spot))) {
            return track.time(first) - BEFORE_FIRST_FIX;
        }
        if (before == null) {
            double seconds = 1.2 * Math.max(0, away - HALL) / speed(first - 2, first - 1, away);
            return track.time(first - 1) + (long) (1000 * Math.min(pause, seconds));
        }
        double seconds = Math.min(pause / 2, Metres.usualSeconds(before.metresTo(spot)));
        return Math.max(track.time(first - 1) + (long) (1000 * seconds), track.time(first) - BEFORE_FIRST_FIX);
    }

    private long departure(int last, Spot spot) {
        if (last == spots.length - 1) {
            return track.time(last);
        }
        double pause = track.seconds(last, last + 1);
        double away = track.metresTo(last + 1, spot.lon(), spot.lat());
        Spot after = spots[last + 1];
        if (Silence.isGap(track, last + 1, after == null ? away : after.metresTo(spot))) {
            return track.time(last) + AFTER_LAST_FIX;
        }
        if (after == null) {
            double seconds = 1.2 * Math.max(0, away - HALL) / speed(last + 1, last + 2, away);
            return track.time(last + 1) - (long) (1000 * Math.min(pause, seconds));
        }
        double seconds = Metres.usualSeconds(spot.metresTo(after));
        return Math.max(track.time(last), arrival(last + 1, after) - (long) (1000 * seconds));
    }

    /** Speed between two fixes, metres a second, as far as it is possible for a way of this length. */
    private double speed(int from, int to, double metres) {
        double usual = metres / Metres.usualSeconds(metres + 1);
        if (from < 0 || to >= track.size()) {
            return usual;
        }
        double speed = track.metres(from, to) / Math.max(1, track.seconds(from, to));
        return Math.clamp(speed, Math.min(usual, FAST), Math.max(usual, FAST));
    }
}
