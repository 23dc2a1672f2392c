package datapunk.lake.store.query.ways;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.store.ways.Detail;
import datapunk.lake.store.ways.PlaceId;
import datapunk.lake.store.ways.Trace;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/** The hue of the town that a way belongs to. */
final class Hues {
    /** Ways between places that are at least so far apart lead to another town, metres. */
    private static final double LONG = 15_000;
    /** What counts as the surroundings of an end of a way, as a share of its length and metres. */
    private static final double AROUND = 0.1;

    private static final double WIDEST = 80_000;
    /** Metres of a degree of latitude. */
    private static final double DEGREE = 111_195;
    /** Length of the equator, metres. */
    private static final double WORLD = 40_075_016.7;

    /** Cells along the side of a block whose ways have the same hue, as a power of two. */
    private static final int BLOCK = 4;

    private final List<Town> places;
    private final Map<Long, Integer> near = new HashMap<>();
    private final Map<End, Town> ends = new HashMap<>();
    private final Map<Ends, Integer> leading = new HashMap<>();

    /**
     * A place and the town where it lies.
     *
     * @param lon degrees
     * @param lat degrees
     * @param minutes how long the person was there
     * @param hue of the town, 0 to 9. It is looked up on demand, because a tile needs few of them
     */
    record Town(double lon, double lat, long minutes, IntSupplier hue) {}

    /** @param places all places of a person */
    Hues(List<Town> places) {
        this.places = List.copyOf(places);
    }

    /** The hue of the place that is nearest to a position on a sheet; 0 if there are no places. */
    int near(Sheet sheet, double column, double row) {
        int blocks = sheet.level() - BLOCK;
        long x = (long) column + sheet.left() >> BLOCK;
        long y = (long) row + sheet.top() >> BLOCK;
        return near.computeIfAbsent(
                x << 32 | y, block -> nearest(ZOrder.lon(x + 0.5, blocks), ZOrder.lat(y + 0.5, blocks)));
    }

    /** The hue of the place that is nearest to a position in degrees; 0 if there are no places. */
    int nearest(double lon, double lat) {
        double least = Double.MAX_VALUE;
        double shrinks = Math.cos(Math.toRadians(lat));
        IntSupplier hue = () -> 0;
        for (Town place : places) {
            double right = Math.abs(place.lon - lon);
            right = Math.min(right, 360 - right) * shrinks;
            double far = right * right + (place.lat - lat) * (place.lat - lat);
            if (far < least) {
                least = far;
                hue = place.hue;
            }
        }
        return hue.getAsInt();
    }

    /** Whether the ends of a move are far enough apart for it to lead to another town. */
    static boolean isLong(Trace trace, Detail detail) {
        int last = trace.size() - 1;
        double right = trace.x(last) - trace.x(0);
        double down = trace.y(last) - trace.y(0);
        double unit = WORLD / (1 << detail.level());
        double length = Math.sqrt(right * right + down * down) * unit;
        return length >= LONG && length * Math.cos(Math.toRadians(ZOrder.lat(trace.y(0), detail.level()))) >= LONG;
    }

    /** The hue of the town that a long move leads to, or {@link Tally#LOCAL} if its journey does not lead far. */
    int of(Trace trace) {
        return leading.computeIfAbsent(new Ends(trace.from(), trace.to()), e -> leading(e.from, e.to));
    }

    /**
     * The hue of the town that a journey leads to: of its two ends the one where the person spent less time. So the way
     * home has the colour of the way there.
     *
     * @param from cell of the place where it begins, see {@link PlaceId}
     * @return {@link Tally#LOCAL} if it does not lead far
     */
    private int leading(long from, long to) {
        if (from <= 0 || to <= 0) {
            return Tally.LOCAL;
        }
        double[] a = PlaceId.position(from);
        double[] b = PlaceId.position(to);
        double length = Geodesy.distanceMetres(a[0], a[1], b[0], b[1]);
        if (length < LONG) {
            return Tally.LOCAL;
        }
        double around = Math.clamp(length * AROUND, LONG, WIDEST);
        Town there = most(from, around);
        Town here = most(to, around);
        return (there.minutes < here.minutes ? there : here).hue.getAsInt();
    }

    private record Ends(long from, long to) {}

    private record End(long place, int doublings) {}

    /** How long the person was somewhere around a place, and the hue of the place where they were longest. */
    private Town most(long place, double around) {
        var end = new End(place, (int) Math.round(Math.log(around / LONG) / Math.log(2)));
        return ends.computeIfAbsent(end, e -> {
            double[] at = PlaceId.position(place);
            double metres = LONG * (1 << e.doublings);
            List<Town> near = places.stream()
                    .filter(p -> Math.abs(p.lat - at[1]) * DEGREE <= metres
                            && Geodesy.distanceMetres(at[0], at[1], p.lon, p.lat) <= metres)
                    .toList();
            long minutes = near.stream().mapToLong(Town::minutes).sum();
            IntSupplier hue = near.stream()
                    .max(Comparator.comparingLong(Town::minutes))
                    .map(Town::hue)
                    .orElse(() -> 0);
            return new Town(at[0], at[1], minutes, hue);
        });
    }
}
