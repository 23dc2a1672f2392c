package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;

/** Moves the start and end of a visit to where a detailed recording shows the walk to it ending, and the next starting. */
final class Edges {
    /** Progress is measured over this many seconds, and needs points at least every third of it. */
    private static final double WINDOW = 30;

    private static final double LEAST_METRES = 15;
    private static final double LARGEST_SIGMA = 25;
    /** An edge moves by at most this many seconds. */
    private static final double MOST = 180;

    /** Nobody drives between places that are at most so many metres apart. */
    private static final double NEIGHBOURS = 250;

    private static final double BRISK_WALK = 1.6;

    private Edges() {}

    static Visit tighten(Track track, Visit visit) {
        int first = track.firstFrom(visit.start());
        int last = track.firstFrom(visit.end() + 1) - 1;
        if (first >= last) {
            return visit;
        }
        int arrived = skipMovement(track, first, last, 1);
        int left = skipMovement(track, last, arrived, -1);
        return new Visit(
                visit.spot(),
                arrived == first || track.time(first) - visit.start() > 1000 * WINDOW
                        ? visit.start()
                        : track.time(arrived),
                left == last || visit.end() - track.time(last) > 1000 * WINDOW ? visit.end() : track.time(left),
                visit.centre());
    }

    /** Takes from neighbouring visits the time that the walk between them needs, where their edges leave too little. */
    static List<Visit> withTimeToWalk(List<Visit> visits) {
        List<Visit> result = new ArrayList<>();
        for (Visit visit : visits) {
            Visit next = visit;
            if (!result.isEmpty()) {
                Visit last = result.getLast();
                double metres = last.spot().place().metresTo(visit.spot().place());
                long missing = Math.round(1000 * metres / BRISK_WALK) - (visit.start() - last.end());
                if (metres <= NEIGHBOURS
                        && missing > 0
                        && Math.min(last.seconds(), visit.seconds()) * 1000 > 2 * missing) {
                    result.set(result.size() - 1, last.during(last.start(), last.end() - missing / 2));
                    next = visit.during(visit.start() + missing / 2, visit.end());
                }
            }
            result.add(next);
        }
        return result;
    }

    /**
     * The first point from an edge inwards at which the device rests.
     *
     * @param direction 1 or -1
     */
    private static int skipMovement(Track track, int edge, int limit, int direction) {
        int fix = edge;
        int ahead = edge;
        while (Math.abs(track.seconds(edge, fix)) < MOST) {
            while (Math.abs(track.seconds(fix, ahead)) < WINDOW) {
                if (ahead == limit || 3 * Math.abs(track.seconds(ahead, ahead + direction)) > WINDOW) {
                    return fix;
                }
                ahead += direction;
            }
            if (track.sigma(fix) > LARGEST_SIGMA
                    || track.metres(fix, ahead) < Math.max(LEAST_METRES, 1.2 * track.sigma(fix))) {
                break;
            }
            fix += direction;
        }
        return fix;
    }
}
