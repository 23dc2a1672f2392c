package datapunk.lake.app.cli.options;

import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a position given as {@code LAT,LON}. */
public final class PositionArgument {
    private static final Pattern COORDINATES = Pattern.compile("(-?\\d+(?:\\.\\d+)?), ?(-?\\d+(?:\\.\\d+)?)");

    private PositionArgument() {}

    /** An object with {@code lon} and {@code lat}, or empty if the argument has another form. */
    public static Optional<JsonObject> parse(String argument) {
        return Optional.of(COORDINATES.matcher(argument))
                .filter(Matcher::matches)
                .map(found -> JsonObject.of(
                        "lon", Double.parseDouble(found.group(2)), "lat", Double.parseDouble(found.group(1))));
    }
}
