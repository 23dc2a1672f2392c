package datapunk.lake.bus.store.geofence;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.model.Shape;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.LinearRing;
import org.locationtech.jts.geom.Polygon;

/** Reads the GeoJSON geometries (RFC 7946) that can be geofences. */
public final class GeoJsonShapes {
    private static final GeometryFactory FACTORY = new GeometryFactory();

    private GeoJsonShapes() {}

    /** Reads a Point, Polygon or MultiPolygon. Altitudes are not used. */
    public static Shape read(@Nullable Object geometry) {
        if (geometry instanceof JsonObject json && json.getValue("type") instanceof String type) {
            return read(type, json.getValue("coordinates"));
        }
        throw invalid("The geometry must be a GeoJSON object with a type and coordinates.");
    }

    private static Shape read(String type, @Nullable Object coordinates) {
        return Shape.of(
                switch (type) {
                    case "Point" -> FACTORY.createPoint(readPosition(coordinates));
                    case "Polygon" -> readPolygon(coordinates);
                    case "MultiPolygon" ->
                        FACTORY.createMultiPolygon(readArray(coordinates).stream()
                                .map(GeoJsonShapes::readPolygon)
                                .toArray(Polygon[]::new));
                    default ->
                        throw invalid("A geofence must be a Point, Polygon or MultiPolygon, not a "
                                + (type.length() <= 40 ? type : type.substring(0, 40) + "…") + ".");
                });
    }

    private static Polygon readPolygon(@Nullable Object coordinates) {
        LinearRing[] rings =
                readArray(coordinates).stream().map(GeoJsonShapes::readRing).toArray(LinearRing[]::new);
        return FACTORY.createPolygon(rings[0], Arrays.copyOfRange(rings, 1, rings.length));
    }

    private static LinearRing readRing(@Nullable Object coordinates) {
        Coordinate[] ring =
                readArray(coordinates).stream().map(GeoJsonShapes::readPosition).toArray(Coordinate[]::new);
        if (!ring[0].equals2D(ring[ring.length - 1])) {
            throw invalid("A ring of the polygon is not closed. Repeat its first position, [" + ring[0].x + ", "
                    + ring[0].y + "], at its end.");
        }
        if (ring.length < 4) {
            throw invalid("A ring of the polygon has fewer than three different vertices.");
        }
        return FACTORY.createLinearRing(ring);
    }

    private static Coordinate readPosition(@Nullable Object coordinates) {
        if (coordinates instanceof JsonArray position
                && position.size() >= 2
                && position.getValue(0) instanceof Number lon
                && position.getValue(1) instanceof Number lat) {
            return new Coordinate(lon.doubleValue(), lat.doubleValue());
        }
        throw invalid("A position must be two numbers, [longitude, latitude]. Check how the arrays are nested.");
    }

    private static JsonArray readArray(@Nullable Object coordinates) {
        if (coordinates instanceof JsonArray array && !array.isEmpty()) {
            return array;
        }
        throw invalid("The coordinates of a polygon must be an array of rings, and a ring an array of positions.");
    }

    /** Creates the fault for a name or shape that cannot be accepted. */
    public static FaultException invalid(String cause) {
        return Fault.user(Geofence.INVALID, cause).exception();
    }
}
