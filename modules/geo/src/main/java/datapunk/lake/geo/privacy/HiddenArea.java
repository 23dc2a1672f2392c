package datapunk.lake.geo.privacy;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.model.hash.Sha256;
import java.nio.ByteBuffer;
import java.util.List;
import org.locationtech.jts.geom.Coordinate;

/**
 * The circle that is removed for a privacy zone. It contains the zone, but its centre is shifted, because the ends of
 * clipped routes reveal the centre.
 *
 * @param radius metres
 */
public record HiddenArea(double lon, double lat, int radius) {
    /** A larger zone takes one more step from the same point, so that two sizes reveal no more than the smaller. */
    private static final List<Step> STEPS = List.of(new Step(0, 120, 300), new Step(1000, 450, 900));

    /** Zones in one cell of this many degrees have the same shift, so that redrawing a zone gives no second sample. */
    private static final double CELL = 0.01;

    /** A shift by between two distances, for zones with at least this radius; metres. */
    private record Step(int minRadius, int shortest, int longest) {}

    /**
     * The area that hides a zone. Outside towns, a small area may have only one house, so every zone takes all steps.
     *
     * @param radius of the zone, metres
     * @param secret of the account; it decides the shift
     */
    public static HiddenArea around(double lon, double lat, int radius, String secret, boolean isInTown) {
        ByteBuffer random = ByteBuffer.wrap(new Sha256()
                .add(secret + " " + Math.round(lon / CELL) + " " + Math.round(lat / CELL))
                .bytes());
        var area = new HiddenArea(lon, lat, radius);
        for (Step step : STEPS) {
            if (radius >= step.minRadius() || !isInTown) {
                double inner = Math.pow(step.shortest(), 2);
                double metres = Math.sqrt(inner + nextFraction(random) * (Math.pow(step.longest(), 2) - inner));
                Coordinate centre = area.travel(2 * Math.PI * nextFraction(random), metres);
                area = new HiddenArea(Geodesy.normalizeLongitude(centre.x), centre.y, area.radius + step.longest());
            }
        }
        return area;
    }

    private static double nextFraction(ByteBuffer random) {
        return Integer.toUnsignedLong(random.getInt()) / 0x1p32;
    }

    /** The distance of a position from the centre, metres. */
    double measureDistance(double toLon, double toLat) {
        return Geodesy.distanceMetres(lon, lat, toLon, toLat);
    }

    /** The position at a distance from the centre, with a bearing in radians. Its longitude may exceed 180 degrees. */
    Coordinate travel(double bearing, double metres) {
        double angle = metres / Geodesy.EARTH_METRES;
        double from = Math.toRadians(lat);
        double sine = Math.sin(from) * Math.cos(angle) + Math.cos(from) * Math.sin(angle) * Math.cos(bearing);
        double turn = Math.atan2(
                Math.sin(bearing) * Math.sin(angle) * Math.cos(from), Math.cos(angle) - Math.sin(from) * sine);
        return new Coordinate(lon + Math.toDegrees(turn), Math.toDegrees(Math.asin(Math.clamp(sine, -1, 1))));
    }
}
