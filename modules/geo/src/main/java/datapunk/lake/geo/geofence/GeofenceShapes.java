package datapunk.lake.geo.geofence;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.model.Shape;
import java.util.Locale;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LinearRing;
import org.locationtech.jts.geom.MultiPolygon;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.operation.valid.IsValidOp;
import org.locationtech.jts.operation.valid.TopologyValidationError;

/** Validates the shapes of geofences, and makes their longitudes continuous across the antimeridian. */
public final class GeofenceShapes {
    /** The most vertices in one geofence. */
    public static final int MAX_VERTICES = 10_000;

    private static final int MIN_RADIUS = 10;
    private static final int MAX_RADIUS = 500_000;

    /** A web map counts on beyond the antimeridian, into the next copy of the world. */
    private static final int MAX_LONGITUDE = 540;

    private GeofenceShapes() {}

    /** A shape that cannot be a geofence. The message is a sentence for the user. */
    public static final class InvalidShapeException extends Exception {
        private static final long serialVersionUID = 1;

        InvalidShapeException(String cause) {
            super(cause);
        }
    }

    /**
     * Returns the shape as it is stored. An edge that spans more than 180 degrees of longitude takes the short way.
     *
     * @param radius metres, if the shape is a point
     */
    public static Shape normalize(Shape shape, double radius) throws InvalidShapeException {
        Geometry geometry = shape.geometry();
        checkCoordinates(geometry);
        Geometry normalized = switch (geometry) {
            case Point centre -> normalizeCircle(centre, radius);
            case Polygon polygon -> unwrap(polygon);
            case MultiPolygon parts -> {
                var polygons = new Polygon[parts.getNumGeometries()];
                for (int i = 0; i < polygons.length; i++) {
                    polygons[i] = unwrap((Polygon) parts.getGeometryN(i));
                }
                yield parts.getFactory().createMultiPolygon(polygons);
            }
            default -> throw new InvalidShapeException("A geofence must be a circle or a polygon.");
        };
        TopologyValidationError error = new IsValidOp(normalized).getValidationError();
        if (error != null) {
            throw new InvalidShapeException(describe(error) + " near " + describe(error.getCoordinate()) + ".");
        }
        return Shape.of(normalized);
    }

    private static void checkCoordinates(Geometry geometry) throws InvalidShapeException {
        if (geometry.isEmpty()) {
            throw new InvalidShapeException("The shape has no coordinates.");
        }
        if (geometry.getNumPoints() > MAX_VERTICES) {
            throw new InvalidShapeException(String.format(
                    Locale.ROOT,
                    "The polygon has %,d vertices, and the limit is %,d. Simplify it first.",
                    geometry.getNumPoints(),
                    MAX_VERTICES));
        }
        int maxLongitude = geometry instanceof Point ? 180 : MAX_LONGITUDE;
        for (Coordinate at : geometry.getCoordinates()) {
            if (!(Math.abs(at.x) <= maxLongitude && Math.abs(at.y) <= 90)) {
                throw new InvalidShapeException("Longitude " + at.x + ", latitude " + at.y
                        + " is not a position on the earth. Use WGS 84 degrees, and check their order.");
            }
        }
    }

    private static Point normalizeCircle(Point centre, double radius) throws InvalidShapeException {
        if (!(radius >= MIN_RADIUS && radius <= MAX_RADIUS)) {
            throw new InvalidShapeException(String.format(
                    Locale.ROOT, "The radius must be between %d and %,d metres.", MIN_RADIUS, MAX_RADIUS));
        }
        return centre;
    }

    private static Polygon unwrap(Polygon polygon) throws InvalidShapeException {
        LinearRing shell = unwrap(polygon.getExteriorRing(), 0);
        var holes = new LinearRing[polygon.getNumInteriorRing()];
        for (int i = 0; i < holes.length; i++) {
            holes[i] = unwrap(
                    polygon.getInteriorRingN(i), shell.getEnvelopeInternal().centre().x);
        }
        return polygon.getFactory().createPolygon(shell, holes);
    }

    /** Removes jumps in longitude, and puts the centre of the ring within 180 degrees of a longitude. */
    private static LinearRing unwrap(LinearRing ring, double near) throws InvalidShapeException {
        Coordinate[] given = ring.getCoordinates();
        var shifts = new double[given.length];
        double west = given[0].x;
        double east = west;
        for (int i = 1; i < given.length; i++) {
            shifts[i] = shifts[i - 1] + shiftTowards(given[i - 1].x, given[i].x);
            west = Math.min(west, given[i].x + shifts[i]);
            east = Math.max(east, given[i].x + shifts[i]);
        }
        if (shifts[given.length - 1] != 0 || east - west >= 360) {
            throw new InvalidShapeException(
                    "The polygon goes around the earth or a pole. Use a circle, or split it into smaller polygons.");
        }
        double towardsCentre = shiftTowards(near, (west + east) / 2);
        var vertices = new Coordinate[given.length];
        for (int i = 0; i < given.length; i++) {
            double shift = shifts[i] + towardsCentre;
            double lon = shift == 0 ? given[i].x : Math.rint((given[i].x + shift) * 1e9) / 1e9;
            vertices[i] = new Coordinate(lon, given[i].y);
        }
        return ring.getFactory().createLinearRing(vertices);
    }

    /** The multiple of 360 that brings a longitude within 180 degrees of a target; 0 if it already is. */
    static double shiftTowards(double target, double lon) {
        return Math.abs(target - lon) <= 180 ? 0 : 360 * Math.rint((target - lon) / 360);
    }

    private static String describe(TopologyValidationError error) {
        return switch (error.getErrorType()) {
            case TopologyValidationError.HOLE_OUTSIDE_SHELL -> "A hole lies outside the polygon";
            case TopologyValidationError.NESTED_HOLES -> "A hole lies within another hole";
            case TopologyValidationError.DISCONNECTED_INTERIOR -> "Holes cut the polygon in two";
            case TopologyValidationError.SELF_INTERSECTION -> "The polygon crosses or overlaps itself";
            case TopologyValidationError.RING_SELF_INTERSECTION -> "The outline touches itself";
            case TopologyValidationError.NESTED_SHELLS -> "One part of the polygon lies within another";
            case TopologyValidationError.TOO_FEW_POINTS -> "A ring has fewer than three different vertices";
            default -> "The polygon is invalid (" + error.getMessage() + ")";
        };
    }

    private static String describe(Coordinate at) {
        return String.format(Locale.ROOT, "latitude %.6f, longitude %.6f", at.y, Geodesy.normalizeLongitude(at.x));
    }
}
