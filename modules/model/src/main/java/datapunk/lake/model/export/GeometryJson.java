package datapunk.lake.model.export;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryCollection;
import org.locationtech.jts.geom.Point;
import org.locationtech.jts.geom.Polygon;

/** Writes geometries as GeoJSON (RFC 7946). */
public final class GeometryJson {
    private GeometryJson() {}

    /** Writes a geometry as an object. */
    public static void write(JsonGenerator out, Geometry geometry) throws IOException {
        out.writeStartObject();
        out.writeStringField("type", geometry.getGeometryType());
        if (geometry.getGeometryType().equals(Geometry.TYPENAME_GEOMETRYCOLLECTION)) {
            out.writeArrayFieldStart("geometries");
            for (int i = 0; i < geometry.getNumGeometries(); i++) {
                write(out, geometry.getGeometryN(i));
            }
            out.writeEndArray();
        } else {
            out.writeFieldName("coordinates");
            writeCoordinates(out, geometry);
        }
        out.writeEndObject();
    }

    private static void writeCoordinates(JsonGenerator out, Geometry geometry) throws IOException {
        out.writeStartArray();
        switch (geometry) {
            case GeometryCollection _ -> {
                for (int i = 0; i < geometry.getNumGeometries(); i++) {
                    writeCoordinates(out, geometry.getGeometryN(i));
                }
            }
            case Polygon polygon
            when !polygon.isEmpty() -> {
                writeCoordinates(out, polygon.getExteriorRing());
                for (int i = 0; i < polygon.getNumInteriorRing(); i++) {
                    writeCoordinates(out, polygon.getInteriorRingN(i));
                }
            }
            case Point point
            when !point.isEmpty() -> {
                out.writeNumber(point.getX());
                out.writeNumber(point.getY());
            }
            default -> {
                for (Coordinate position : geometry.getCoordinates()) {
                    out.writeArray(new double[] {position.x, position.y}, 0, 2);
                }
            }
        }
        out.writeEndArray();
    }
}
