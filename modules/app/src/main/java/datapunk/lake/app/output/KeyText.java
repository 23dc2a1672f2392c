package datapunk.lake.app.output;

import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes read-only API keys. */
public final class KeyText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    private KeyText() {}

    /** The lines for a response of {@code GET /api/keys}. */
    public static List<String> list(JsonObject response, ZoneId zone) {
        var lines = new ArrayList<String>();
        for (Object element : response.getJsonArray("keys")) {
            var key = (JsonObject) element;
            Instant used = key.getInstant("last_used");
            lines.add(key.getString("name") + ": " + kinds(key));
            lines.add("  created " + TIME.format(key.getInstant("created").atZone(zone))
                    + (used == null ? ", never used" : ", last used " + TIME.format(used.atZone(zone)))
                    + formatExpiry(key, zone)
                            .map(time -> (key.getBoolean("expired") ? ", expired " : ", expires ") + time)
                            .orElse(""));
        }
        return lines.isEmpty()
                ? List.of("No API keys yet. Create one with: "
                        + CommandName.with("keys add Assistant --kinds places,mail"))
                : lines;
    }

    /** The lines for a new key, which also has the {@code url} of the MCP server and a client's {@code config}. */
    public static List<String> created(JsonObject key, ZoneId zone) {
        var lines = new ArrayList<>(List.of(
                "Created the API key \"" + key.getString("name") + "\". It may read: " + kinds(key) + "."
                        + formatExpiry(key, zone)
                                .map(time -> " It expires on " + time + ".")
                                .orElse(""),
                "Copy it now; it is shown only once:",
                "",
                "  " + key.getString("key"),
                "",
                "For an MCP client's configuration file, such as .mcp.json:",
                ""));
        key.getJsonObject("config").encodePrettily().lines().forEach(lines::add);
        lines.addAll(List.of(
                "",
                "For Claude Code:",
                "",
                "  claude mcp add --transport http lake " + key.getString("url") + " --header \"Authorization: Bearer "
                        + key.getString("key") + "\"",
                "",
                "Whatever an assistant reads with this key is sent to the assistant's provider."));
        return lines;
    }

    private static Optional<String> formatExpiry(JsonObject key, ZoneId zone) {
        return Optional.ofNullable(key.getInstant("expires")).map(time -> TIME.format(time.atZone(zone)));
    }

    private static String kinds(JsonObject key) {
        return key.getJsonArray("kinds").stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
