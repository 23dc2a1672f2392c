package datapunk.lake.timeline.move;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.route.Waypoint;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A ride whose mode the user corrected. Rides on other days between the same ends, in either direction, of about the same
 * length and speed get that mode too.
 *
 * @param at the moment that the correction names, UTC milliseconds
 */
public record CorrectedRoute(long at, TravelMode mode, Waypoint from, Waypoint to, double metres) {
    /** Where a ride is found to start varies by this many metres, and by this share of its length. */
    private static final double NEAR_METRES = 200;

    private static final double NEAR_SHARE = 0.1;
    /** Ratios of length and duration; the latter keeps apart a walk, a bicycle and a bus on one street. */
    private static final double SIMILAR_LENGTH = 1.35;

    private static final double SIMILAR_DURATION = 1.5;

    static CorrectedRoute of(Correction.SetMode correction, Route route) {
        return new CorrectedRoute(
                correction.at(),
                TravelMode.ofCode(correction.mode()),
                route.points().getFirst(),
                route.points().getLast(),
                route.metres());
    }

    boolean isFrom(Correction correction) {
        return correction instanceof Correction.SetMode set
                && set.at() == at
                && set.mode().equals(mode.code());
    }

    boolean matches(Route route) {
        return matches(route.points().getFirst(), route.points().getLast(), route.metres());
    }

    /** Whether a ride with these ends and this length in metres follows the same route at a similar speed. */
    public boolean matches(Waypoint first, Waypoint last, double length) {
        return isSimilar(length, metres, SIMILAR_LENGTH)
                && isSimilar(
                        (last.time() - first.time()) / 1000.0, (to.time() - from.time()) / 1000.0, SIMILAR_DURATION)
                && ((isNear(first, from) && isNear(last, to)) || (isNear(first, to) && isNear(last, from)));
    }

    private static boolean isSimilar(double a, double b, double ratio) {
        return a <= ratio * b && b <= ratio * a;
    }

    private boolean isNear(Waypoint a, Waypoint b) {
        return a.metresTo(b) <= NEAR_METRES + NEAR_SHARE * Math.min(metres, 20_000);
    }

    /** Writes it, so that {@link #read} gives an equivalent one. */
    public void write(DataOutput out) throws IOException {
        out.writeLong(at);
        out.writeUTF(mode.code());
        for (Waypoint end : new Waypoint[] {from, to}) {
            out.writeLong(end.time());
            out.writeInt(end.lon());
            out.writeInt(end.lat());
        }
        out.writeDouble(metres);
    }

    /** Reads what {@link #write} has written. */
    public static CorrectedRoute read(DataInput in) throws IOException {
        return new CorrectedRoute(
                in.readLong(),
                TravelMode.ofCode(in.readUTF()),
                Waypoint.at(in.readLong(), in.readInt(), in.readInt()),
                Waypoint.at(in.readLong(), in.readInt(), in.readInt()),
                in.readDouble());
    }
}
