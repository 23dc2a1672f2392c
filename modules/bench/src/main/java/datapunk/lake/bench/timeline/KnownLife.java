package datapunk.lake.bench.timeline;

import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.track.Track;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a person really did, and what their devices recorded of it.
 *
 * @param name what the life is called in the results
 * @param stays in order; only those of at least ten minutes are judged
 * @param moves in order, one for each vehicle
 * @param devices the fixes of each device
 */
record KnownLife(String name, List<KnownStay> stays, List<KnownMove> moves, Map<Long, Track> devices) {

    /** This life with only some of its moves labelled. */
    KnownLife only(Predicate<KnownMove> kept) {
        return new KnownLife(name, stays, moves.stream().filter(kept).toList(), devices);
    }

    /**
     * A stay. Times are UTC milliseconds, positions degrees.
     *
     * @param radius metres around the middle that still belong to the place
     */
    record KnownStay(long start, long end, double lon, double lat, double radius, String place) {
        double minutes() {
            return (end - start) / 60_000.0;
        }
    }

    /** A move. Times are UTC milliseconds. @param modes the words that are right for it @param metres its length */
    record KnownMove(long start, long end, Set<TravelMode> modes, double metres) {
        /** The name of its row in a confusion matrix. */
        String label() {
            return modes.size() == 1 ? modes.iterator().next().code() : "tram";
        }
    }
}
