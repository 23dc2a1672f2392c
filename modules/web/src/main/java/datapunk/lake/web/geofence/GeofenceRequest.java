package datapunk.lake.web.geofence;

import static datapunk.lake.bus.store.geofence.GeoJsonShapes.invalid;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.geofence.GeoJsonShapes;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.Geofence.Draft;
import datapunk.lake.model.Shape;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.Params;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.locationtech.jts.geom.Point;

/**
 * The body of a request that creates or changes geofences.
 *
 * @param isCollection whether it is a GeoJSON FeatureCollection, which may have any number of them
 */
record GeofenceRequest(List<Draft> drafts, boolean isCollection, Seen seen) {
    /** The last four are only read, so that a response can be sent back. */
    private static final Set<String> FIELDS =
            Set.of("id", "name", "lon", "lat", "radius", "place", "geometry", "shape", "bbox", "created", "inside");

    /** Enough for the most vertices that an account can have, and few enough for the memory. */
    private static final int MAX_VALUES = 1_000_000;

    /** Parses a body. It can take a second, so it must not run on an event loop. */
    static GeofenceRequest parse(Buffer body) {
        JsonObject json = decode(body);
        Seen seen = Seen.takeFrom(json);
        if ("FeatureCollection".equals(json.getValue("type"))) {
            return new GeofenceRequest(readCollection(json), true, seen);
        }
        Draft draft = json.containsKey("type")
                ? readGeoJson(json, readText(json, "name"), readNumber(json, "radius"))
                : readFields(json);
        return new GeofenceRequest(List.of(draft), false, seen);
    }

    private static JsonObject decode(Buffer body) {
        long values = 0;
        for (int i = 0; i < body.length(); i++) {
            values += switch (body.getByte(i)) {
                case ',', '[' -> 1;
                case '{' -> 4;
                default -> 0;
            };
        }
        if (values > MAX_VALUES) {
            throw Fault.user("body-too-large", "The GeoJSON has too many vertices or properties. Simplify it first.")
                    .exception();
        }
        try {
            if (Json.decodeValue(body) instanceof JsonObject json) {
                return json;
            }
        } catch (DecodeException e) {
            throw malformed("The body is not valid JSON.");
        }
        throw malformed("The body must be a JSON object.");
    }

    private static Draft readFields(JsonObject json) {
        Function<String, Fault> unknown = name -> malformed("The field \"" + Params.brief(name) + "\" is unknown.")
                .fault();
        new BodyFields(json).allow(FIELDS, unknown);
        OptionalDouble lon = readNumber(json, "lon");
        OptionalDouble lat = readNumber(json, "lat");
        if (lon.isPresent() != lat.isPresent()) {
            throw invalid("Give both lon and lat.");
        }
        if (Stream.of("lon", "place", "geometry")
                        .filter(name -> json.getValue(name) != null)
                        .count()
                > 1) {
            throw invalid("Give only one of these: lon and lat, place, or geometry.");
        }
        Optional<Shape> shape = lon.isPresent()
                ? Optional.of(Shape.point(lon.getAsDouble(), lat.getAsDouble()))
                : Optional.ofNullable(json.getValue("geometry")).map(GeoJsonShapes::read);
        return new Draft(
                readId(json, "id"), readText(json, "name"), shape, readText(json, "place"), readNumber(json, "radius"));
    }

    private static List<Draft> readCollection(JsonObject json) {
        if (!(json.getValue("features") instanceof JsonArray features) || features.isEmpty()) {
            throw invalid("The FeatureCollection has no features.");
        }
        Optional<String> commonName = readText(json, "name");
        OptionalDouble radius = readNumber(json, "radius");
        List<Draft> drafts = new ArrayList<>();
        for (Object feature : features) {
            int number = drafts.size() + 1;
            try {
                if (!(feature instanceof JsonObject object)) {
                    throw invalid("It is not a GeoJSON object.");
                }
                Optional<String> name = readText(readProperties(object), "name")
                        .or(() -> commonName.map(text -> features.size() == 1 ? text : text + " " + number));
                if (name.isEmpty()) {
                    throw invalid("It has no name. Add the property name, or give the collection a name.");
                }
                drafts.add(readGeoJson(object, name, radius));
            } catch (FaultException e) {
                throw invalid("Feature " + number + " is not a valid geofence. "
                        + e.fault().detail());
            }
        }
        return drafts;
    }

    /** Reads a feature or a bare geometry. The radius is for a point that has none of its own. */
    private static Draft readGeoJson(JsonObject json, Optional<String> name, OptionalDouble radius) {
        JsonObject properties = readProperties(json);
        Shape shape = GeoJsonShapes.read("Feature".equals(json.getValue("type")) ? json.getValue("geometry") : json);
        OptionalDouble metres = OptionalDouble.empty();
        if (shape.geometry() instanceof Point) {
            metres = properties.getValue("radius") == null ? radius : readNumber(properties, "radius");
        }
        return new Draft(
                readId(properties, "geofence"),
                name.or(() -> readText(properties, "name")),
                Optional.of(shape),
                Optional.empty(),
                metres);
    }

    private static JsonObject readProperties(JsonObject feature) {
        return feature.getValue("properties") instanceof JsonObject properties ? properties : new JsonObject();
    }

    private static Optional<String> readId(JsonObject json, String field) {
        Optional<String> id = readText(json, field);
        if (!id.stream().allMatch(Geofence.ID.asMatchPredicate())) {
            throw invalid("The field " + field + " must be an ID of 1 to 100 lower-case letters, digits and hyphens.");
        }
        return id;
    }

    private static Optional<String> readText(JsonObject json, String field) {
        return find(json, field, String.class);
    }

    private static OptionalDouble readNumber(JsonObject json, String field) {
        return find(json, field, Number.class).stream()
                .mapToDouble(Number::doubleValue)
                .findAny();
    }

    private static <T> Optional<T> find(JsonObject json, String field, Class<T> type) {
        return new BodyFields(json)
                .explain((_, expected) ->
                        Fault.user(Geofence.INVALID, "The field " + field + " must be " + expected + "."))
                .find(field, type);
    }

    private static FaultException malformed(String cause) {
        return BodyFields.malformed(
                cause + " Send GeoJSON, or a name with lon, lat and radius, a place or a geometry.");
    }
}
