package datapunk.lake.web.geofence;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.GeofenceApi.Occupant;
import datapunk.lake.bus.store.geofence.GeofenceVisits;
import datapunk.lake.model.export.GeometryJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Point;

/** Writes geofences and their visits as JSON. */
public final class GeofenceJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private GeofenceJson() {}

    private interface Fields {
        void write(JsonGenerator out) throws IOException;
    }

    static Buffer encode(Geofence geofence) {
        return encodeObject(out -> writeGeofence(out, geofence));
    }

    static Buffer encodeList(List<Geofence> geofences) {
        return encodeObject(out -> {
            out.writeArrayFieldStart("geofences");
            for (Geofence geofence : geofences) {
                out.writeStartObject();
                writeGeofence(out, geofence);
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    /** A FeatureCollection from which {@code POST /api/geofences} creates the same geofences again. */
    public static Buffer encodeGeoJson(List<Geofence> geofences) {
        return encodeObject(out -> {
            out.writeStringField("type", "FeatureCollection");
            out.writeArrayFieldStart("features");
            for (Geofence geofence : geofences) {
                out.writeStartObject();
                out.writeStringField("type", "Feature");
                out.writeObjectFieldStart("properties");
                out.writeStringField("geofence", geofence.id());
                out.writeStringField("name", geofence.name());
                if (geofence.radius() > 0) {
                    out.writeNumberField("radius", geofence.radius());
                }
                out.writeEndObject();
                out.writeFieldName("geometry");
                GeometryJson.write(out, geofence.shape().geometry());
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    static Buffer encodeVisits(Geofence geofence, GeofenceVisits visits) {
        boolean isOccupied = geofence.inside().stream().anyMatch(Occupant::own);
        List<JsonObject> months = visits.months().stream()
                .map(month -> JsonObject.of("month", month.month(), "count", month.count(), "seconds", month.seconds()))
                .toList();
        List<JsonObject> page = visits.page().stream()
                .map(visit -> new JsonObject()
                        .put("start", Instant.ofEpochMilli(visit.start()).toString())
                        .put("end", Instant.ofEpochMilli(visit.end()).toString())
                        .put("seconds", Math.floorDiv(visit.end(), 1000) - Math.floorDiv(visit.start(), 1000))
                        .put("timeZone", visit.timeZone().isEmpty() ? "UTC" : visit.timeZone())
                        .put("ongoing", isOccupied && visit.endsTimeline()))
                .toList();
        return new JsonObject()
                .put("count", visits.count())
                .put(
                        "seconds",
                        visits.months().stream()
                                .mapToLong(GeofenceVisits.Month::seconds)
                                .sum())
                .put("first", formatTime(visits.first()))
                .put("last", formatTime(visits.last()))
                .put("months", months)
                .put("visits", page)
                .toBuffer();
    }

    private static void writeGeofence(JsonGenerator out, Geofence geofence) throws IOException {
        out.writeStringField("id", geofence.id());
        out.writeStringField("name", geofence.name());
        Geometry geometry = geofence.shape().geometry();
        out.writeStringField("shape", geometry instanceof Point ? "circle" : "polygon");
        if (geometry instanceof Point centre) {
            out.writeNumberField("lon", centre.getX());
            out.writeNumberField("lat", centre.getY());
            out.writeNumberField("radius", geofence.radius());
        } else {
            out.writeFieldName("geometry");
            GeometryJson.write(out, geometry);
        }
        Area.Box box = geofence.bounds();
        out.writeFieldName("bbox");
        out.writeArray(new double[] {box.west(), box.south(), box.east(), box.north()}, 0, 4);
        out.writeStringField("created", Instant.ofEpochMilli(geofence.created()).toString());
        out.writeArrayFieldStart("inside");
        for (Occupant occupant : geofence.inside()) {
            out.writeStartObject();
            out.writeStringField("device", occupant.device());
            out.writeStringField("name", occupant.name());
            out.writeBooleanField("own", occupant.own());
            out.writeStringField("since", formatTime(occupant.since()));
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static @Nullable String formatTime(OptionalLong millis) {
        return millis.isPresent() ? Instant.ofEpochMilli(millis.getAsLong()).toString() : null;
    }

    /** Streams the JSON, because a tree of all vertices would take too much memory. */
    private static Buffer encodeObject(Fields fields) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = FACTORY.createGenerator(bytes)) {
            out.writeStartObject();
            fields.write(out);
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Buffer.buffer(bytes.toByteArray());
    }
}
