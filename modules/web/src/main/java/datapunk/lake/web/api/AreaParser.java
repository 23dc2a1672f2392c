package datapunk.lake.web.api;

import datapunk.lake.bus.store.Area;
import datapunk.lake.model.Shape;
import datapunk.lake.web.request.Params;
import java.util.Arrays;
import java.util.Optional;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.operation.valid.IsValidOp;

/**
 * Reads {@code bbox} or {@code polygon}, WGS 84 degrees, longitude first. Longitudes may go on beyond ±180, up to ±360,
 * for areas that cross the antimeridian.
 */
public final class AreaParser {
    private static final int MAX_CORNERS = 1000;
    private static final double MAX_LONGITUDE = 360;
    private static final GeometryFactory FACTORY = new GeometryFactory();

    private AreaParser() {}

    /** The area in the parameters, if there is one. */
    public static Optional<Area> of(Params params) {
        Optional<String> box = params.text("bbox");
        Optional<String> polygon = params.text("polygon");
        if (box.isPresent() && polygon.isPresent()) {
            throw Params.malformed("polygon", "cannot be combined with bbox. Use one or the other.");
        }
        return box.<Area>map(AreaParser::box).or(() -> polygon.map(AreaParser::polygon));
    }

    private static Area.Box box(String text) {
        double[] n = numbers("bbox", text);
        if (n.length != 4) {
            throw Params.malformed(
                    "bbox", "must be west,south,east,north in degrees, but has " + n.length + " numbers.");
        }
        for (int i = 0; i < 4; i += 2) {
            position("bbox", n[i], n[i + 1]);
        }
        if (n[1] > n[3]) {
            throw Params.malformed("bbox", "has south greater than north. The order is west,south,east,north.");
        }
        checkWidth("bbox", n[2] - n[0]);
        return new Area.Box(n[0], n[1], n[2], n[3]);
    }

    private static Area.Polygon polygon(String text) {
        double[] n = numbers("polygon", text);
        if (n.length % 2 != 0 || n.length < 6) {
            throw Params.malformed(
                    "polygon",
                    "must be lon,lat,lon,lat,… with at least three vertices, but has " + n.length + " numbers.");
        }
        if (n.length > 2 * MAX_CORNERS) {
            throw Params.malformed("polygon", "has more than " + MAX_CORNERS + " vertices. Simplify it.");
        }
        Polygon shape = FACTORY.createPolygon(ring(n));
        checkWidth("polygon", shape.getEnvelopeInternal().getWidth());
        var check = new IsValidOp(shape);
        if (!check.isValid()) {
            Coordinate at = check.getValidationError().getCoordinate();
            throw Params.malformed(
                    "polygon", "must not cross or touch itself, but does near " + at.x + "," + at.y + ".");
        }
        return new Area.Polygon(Shape.of(shape));
    }

    private static Coordinate[] ring(double[] n) {
        int corners = n.length / 2;
        boolean closed = n[0] == n[n.length - 2] && n[1] == n[n.length - 1];
        var ring = new Coordinate[closed ? corners : corners + 1];
        for (int i = 0; i < corners; i++) {
            position("polygon", n[2 * i], n[2 * i + 1]);
            ring[i] = new Coordinate(n[2 * i], n[2 * i + 1]);
        }
        ring[ring.length - 1] = new Coordinate(ring[0]);
        if (ring.length < 4) {
            throw Params.malformed("polygon", "needs at least three distinct vertices.");
        }
        return ring;
    }

    private static double[] numbers(String name, String text) {
        return Arrays.stream(text.split(",", -1))
                .mapToDouble(part -> Params.number(name, part))
                .toArray();
    }

    private static void position(String name, double lon, double lat) {
        if (Math.abs(lon) > MAX_LONGITUDE || Math.abs(lat) > 90) {
            throw Params.malformed(
                    name,
                    "has the invalid coordinate " + lon + "," + lat
                            + ". Longitude comes first and ranges from -180 to 180 (up to 360 across the antimeridian)."
                            + " Latitude ranges from -90 to 90.");
        }
    }

    private static void checkWidth(String name, double degrees) {
        if (degrees > 360) {
            throw Params.malformed(name, "spans more than 360 degrees of longitude.");
        }
    }
}
