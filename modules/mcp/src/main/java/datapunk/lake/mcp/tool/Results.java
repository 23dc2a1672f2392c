package datapunk.lake.mcp.tool;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;

/** Builds results from the store's responses. Fields are copied by name, so that a new one is not exposed by accident. */
final class Results {
    private static final int MAX_TEXT = 500;
    private static final int MAX_LISTED = 30;

    private Results() {}

    /** A copy of the named fields that have a value, with long texts clipped. */
    static JsonObject pick(JsonObject source, String... names) {
        var result = new JsonObject();
        for (String name : names) {
            Object value = source.getValue(name);
            if (value instanceof String text) {
                putText(result, name, text);
            } else if (value != null) {
                result.put(name, value);
            }
        }
        return result;
    }

    /** Adds a clipped text, unless it is empty. */
    static void putText(JsonObject result, String name, String text) {
        if (!text.isEmpty()) {
            result.put(name, clip(text));
        }
    }

    /** Adds the start of a list, unless it is empty, and the number of values that were left out. */
    static <T> void putList(JsonObject result, String name, List<T> values, Function<T, ?> format) {
        if (!values.isEmpty()) {
            result.put(
                    name,
                    new JsonArray(values.stream().limit(MAX_LISTED).map(format).toList()));
        }
        if (values.size() > MAX_LISTED) {
            result.put(name + "_omitted", values.size() - MAX_LISTED);
        }
    }

    /** The text, or its start and an ellipsis. */
    static String clip(String text) {
        return text.codePointCount(0, text.length()) <= MAX_TEXT
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT)) + "…";
    }

    /** The objects of an array field; none if it is absent. */
    static List<JsonObject> objects(JsonObject source, String name) {
        return source.getJsonArray(name, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    /** The local time with its offset, to the second. */
    static String time(Instant instant, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                instant.truncatedTo(ChronoUnit.SECONDS).atZone(zone));
    }
}
