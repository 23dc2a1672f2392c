package datapunk.lake.timeline.entry;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.timeline.life.Position;
import datapunk.lake.timeline.move.Path;
import java.util.Arrays;
import java.util.Optional;

/** Finds where the user was at some time during a move. */
public final class MovePosition {
    /** Between two positions that are further apart in time, the route is unknown; milliseconds. */
    private static final long LONGEST_GAP = 3_600_000;

    private MovePosition() {}

    /**
     * The position on a path, unless it is unknown. On a path without times the speed counts as constant.
     *
     * @param duration of the move, milliseconds
     * @param elapsed milliseconds since its start
     */
    public static Optional<Position> at(Path path, long duration, long elapsed) {
        int[] lonLats = path.lonLats();
        int size = lonLats.length / 2;
        int[] seconds = path.seconds();
        double[] times = seconds.length == size
                ? Arrays.stream(seconds).mapToDouble(second -> second * 1000.0).toArray()
                : byDistance(lonLats, duration);
        for (int i = 1; i < size; i++) {
            if (elapsed <= times[i] || i == size - 1) {
                double gap = times[i] - times[i - 1];
                double share = gap > 0 ? Math.clamp((elapsed - times[i - 1]) / gap, 0, 1) : 1;
                return gap > LONGEST_GAP ? Optional.empty() : Optional.of(between(lonLats, 2 * i, share));
            }
        }
        return Optional.empty();
    }

    private static double[] byDistance(int[] lonLats, long duration) {
        double[] metres = new double[lonLats.length / 2];
        double total = 0;
        for (int i = 2; i < lonLats.length; i += 2) {
            total += Geodesy.distanceMetres(
                    lonLats[i - 2] / 1e7, lonLats[i - 1] / 1e7, lonLats[i] / 1e7, lonLats[i + 1] / 1e7);
            metres[i / 2] = total;
        }
        double pace = total > 0 ? duration / total : 0;
        return Arrays.stream(metres).map(distance -> distance * pace).toArray();
    }

    private static Position between(int[] lonLats, int to, double share) {
        double lon = lonLats[to - 2] / 1e7;
        double east = Geodesy.normalizeLongitude(lonLats[to] / 1e7 - lon);
        double lat = lonLats[to - 1] + share * (lonLats[to + 1] - lonLats[to - 1]);
        return new Position(
                (int) Math.round(Geodesy.normalizeLongitude(lon + share * east) * 1e7), (int) Math.round(lat));
    }
}
