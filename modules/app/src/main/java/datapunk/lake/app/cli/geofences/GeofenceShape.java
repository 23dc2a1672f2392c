package datapunk.lake.app.cli.geofences;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.PositionArgument;
import datapunk.lake.app.cli.options.UsageException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give a geofence its shape, and the request bodies that they lead to. */
final class GeofenceShape {
    private static final int MAX_BYTES = 8 << 20;
    private static final String FEATURE = "Feature";

    @Option(names = "--at", paramLabel = "LAT,LON", description = "Centre of a circle, such as -33.8568,151.2153.")
    private @Nullable String centre;

    @Option(
            names = "--radius",
            paramLabel = "METRES",
            description = "Radius of a circle, from 10 to 500000. Default for a new one: 100.")
    private @Nullable Double radius;

    @Option(names = "--file", paramLabel = "FILE", description = "A GeoJSON file, or - for standard input.")
    private @Nullable String file;

    /** Whether the options say where the geofence is. */
    boolean hasLocation() {
        return centre != null || file != null;
    }

    /** The body that creates geofences. A given name replaces the one in the file, unless that has several features. */
    JsonObject toDefinition(Optional<String> name) {
        JsonObject definition = readFile().orElseGet(this::toCircle);
        if (name.isEmpty()) {
            return definition;
        }
        JsonObject named = unwrap(definition).put("name", name.get());
        if (FEATURE.equals(named.getValue("type")) && named.getValue("properties") instanceof JsonObject properties) {
            properties.put("name", name.get());
        }
        return named;
    }

    /** The body that changes a geofence. */
    JsonObject toChange() {
        return readFile()
                .map(GeofenceShape::unwrap)
                .map(GeofenceShape::extractShape)
                .orElseGet(this::toCircle);
    }

    private static JsonObject extractShape(JsonObject json) {
        if (json.containsKey("features")) {
            throw new UsageException("The GeoJSON must contain exactly one feature to change a geofence.");
        }
        JsonObject shape = JsonObject.of("geometry", json.getValue("geometry", json));
        if (json.getValue("properties") instanceof JsonObject properties
                && properties.getValue("radius") instanceof Number metres) {
            shape.put("radius", metres);
        }
        return shape;
    }

    /** Drawing tools save even a single feature as a collection. */
    private static JsonObject unwrap(JsonObject json) {
        return json.getValue("features") instanceof JsonArray features
                        && features.size() == 1
                        && features.getValue(0) instanceof JsonObject feature
                ? feature
                : json;
    }

    private JsonObject toCircle() {
        JsonObject circle = centre == null
                ? new JsonObject()
                : PositionArgument.parse(centre)
                        .filter(at -> Math.abs(at.getDouble("lat")) <= 90 && Math.abs(at.getDouble("lon")) <= 180)
                        .orElseThrow(() -> new UsageException(
                                "Invalid --at \"" + centre + "\". Use LAT,LON (latitude first) such as 52.52,13.40."));
        if (radius != null && !Double.isFinite(radius)) {
            throw new UsageException("Invalid --radius \"" + radius + "\". Use a number of metres.");
        }
        return radius == null ? circle : circle.put("radius", radius);
    }

    private Optional<JsonObject> readFile() {
        if (file == null) {
            return Optional.empty();
        }
        if (centre != null || radius != null) {
            throw new UsageException(
                    "--file cannot be combined with --at or --radius. In GeoJSON, a circle is a Point with the"
                            + " property \"radius\".");
        }
        if (file.equals("-")) {
            return Optional.of(parse("Standard input", System.in));
        }
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return Optional.of(parse(file, in));
        } catch (NoSuchFileException _) {
            throw new CommandException("The file " + file + " does not exist.");
        } catch (IOException e) {
            throw new CommandException("Cannot open " + file + " (" + e + ").");
        }
    }

    private static JsonObject parse(String source, InputStream in) {
        String invalid = source + " is not GeoJSON. It must be one geometry, Feature or FeatureCollection.";
        try {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new CommandException(source + " is larger than 8 MB. Simplify its polygons, or split it.");
            }
            if (Json.decodeValue(Buffer.buffer(bytes)) instanceof JsonObject json) {
                return json;
            }
            throw new CommandException(invalid);
        } catch (DecodeException _) {
            throw new CommandException(invalid);
        } catch (IOException e) {
            throw new CommandException(source + " cannot be read (" + e.getMessage() + ").");
        }
    }
}
