package datapunk.lake.shards.placement;

import datapunk.lake.bus.FaultException;
import datapunk.lake.model.account.Home;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.LinearRing;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.operation.overlayng.OverlayNGRobust;
import org.locationtech.jts.operation.valid.IsValidOp;
import org.locationtech.jts.operation.valid.TopologyValidationError;

/** Reads and writes the area of a region as GeoJSON (RFC 7946). */
final class GeoJsonArea {
    private static final GeometryFactory FACTORY = new GeometryFactory();
    private static final double HALF_TURN = 180;

    private final String shard;

    private GeoJsonArea(String shard) {
        this.shard = shard;
    }

    /** The union of all polygons in a geometry, feature or collection; empty for {@code null}. */
    static Geometry read(String shard, @Nullable Object geoJson) {
        if (geoJson == null) {
            return FACTORY.createPolygon();
        }
        var reader = new GeoJsonArea(shard);
        List<Geometry> polygons = reader.readPolygons(geoJson).toList();
        if (polygons.isEmpty()) {
            throw reader.invalid("has no polygon");
        }
        return OverlayNGRobust.union(polygons);
    }

    /** The area as a MultiPolygon whose rings follow the right-hand rule. */
    static JsonObject write(Geometry area) {
        Geometry oriented = area.norm().reverse();
        var polygons = new JsonArray();
        for (int i = 0; i < oriented.getNumGeometries(); i++) {
            var polygon = (Polygon) oriented.getGeometryN(i);
            JsonArray rings = JsonArray.of(writeRing(polygon.getExteriorRing()));
            for (int hole = 0; hole < polygon.getNumInteriorRing(); hole++) {
                rings.add(writeRing(polygon.getInteriorRingN(hole)));
            }
            polygons.add(rings);
        }
        return JsonObject.of("type", "MultiPolygon", "coordinates", polygons);
    }

    private static JsonArray writeRing(LinearRing ring) {
        return new JsonArray(Stream.of(ring.getCoordinates())
                .map(at -> JsonArray.of(at.x, at.y))
                .toList());
    }

    private Stream<Geometry> readPolygons(@Nullable Object value) {
        if (!(value instanceof JsonObject object && object.getValue("type") instanceof String type)) {
            throw invalid("is not a GeoJSON object with a type");
        }
        return switch (type) {
            case "FeatureCollection" -> readList(object.getValue("features")).flatMap(this::readPolygons);
            case "GeometryCollection" -> readList(object.getValue("geometries")).flatMap(this::readPolygons);
            case "Feature" -> readPolygons(object.getValue("geometry"));
            case "MultiPolygon" -> readList(object.getValue("coordinates")).map(this::readPolygon);
            case "Polygon" -> Stream.of(readPolygon(object.getValue("coordinates")));
            default -> throw invalid("must consist of polygons, but has a " + type);
        };
    }

    private Geometry readPolygon(@Nullable Object value) {
        List<LinearRing> rings = readList(value).map(this::readRing).toList();
        if (rings.isEmpty()) {
            throw invalid("has a polygon without a ring");
        }
        Polygon polygon =
                FACTORY.createPolygon(rings.getFirst(), rings.stream().skip(1).toArray(LinearRing[]::new));
        TopologyValidationError error = new IsValidOp(polygon).getValidationError();
        if (error != null) {
            Coordinate at = error.getCoordinate();
            throw invalid("has an invalid polygon: " + error.getMessage().toLowerCase(Locale.ROOT) + " near "
                    + new Home.Position(at.y, at.x));
        }
        return polygon;
    }

    private LinearRing readRing(Object value) {
        Coordinate[] ring = readList(value).map(this::readPosition).toArray(Coordinate[]::new);
        if (ring.length < 4 || !ring[0].equals2D(ring[ring.length - 1])) {
            throw invalid("has a ring that does not end where it starts, or has fewer than three corners");
        }
        for (int i = 1; i < ring.length; i++) {
            if (Math.abs(ring[i].x - ring[i - 1].x) > HALF_TURN && !isAtAntimeridian(ring[i], ring[i - 1])) {
                throw invalid("has an edge that spans more than 180 degrees of longitude. Split the polygon at the"
                        + " antimeridian, or add a corner");
            }
        }
        return FACTORY.createLinearRing(ring);
    }

    private static boolean isAtAntimeridian(Coordinate one, Coordinate other) {
        return Math.abs(one.x) == HALF_TURN && Math.abs(other.x) == HALF_TURN;
    }

    private Coordinate readPosition(Object value) {
        if (value instanceof JsonArray pair
                && pair.size() >= 2
                && pair.getValue(0) instanceof Number lon
                && pair.getValue(1) instanceof Number lat
                && Math.abs(lon.doubleValue()) <= HALF_TURN
                && Math.abs(lat.doubleValue()) <= HALF_TURN / 2) {
            return new Coordinate(lon.doubleValue(), lat.doubleValue());
        }
        throw invalid("has a position that is not [longitude, latitude] in degrees");
    }

    private Stream<Object> readList(@Nullable Object value) {
        if (value instanceof JsonArray array) {
            return array.stream();
        }
        throw invalid("lacks an array where GeoJSON requires one");
    }

    private FaultException invalid(String problem) {
        return PlacementFaults.invalid("The area of " + shard + " " + problem + ".");
    }
}
