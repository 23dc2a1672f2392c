package datapunk.lake.mcp.tool;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.SequencedMap;

/** Builds the JSON Schema of a tool's arguments. The SDK validates every call against it. */
public final class InputSchema {
    private final JsonObject properties = new JsonObject();
    private final JsonObject schema =
            JsonObject.of("type", "object", "properties", properties, "additionalProperties", false);

    InputSchema text(String name, String description) {
        return add(name, description, JsonObject.of("type", "string"));
    }

    InputSchema flag(String name, String description) {
        return add(name, description, JsonObject.of("type", "boolean"));
    }

    InputSchema integer(String name, int min, int max, String description) {
        return add(name, description, JsonObject.of("type", "integer", "minimum", min, "maximum", max));
    }

    InputSchema number(String name, String description) {
        return add(name, description, JsonObject.of("type", "number"));
    }

    /** Adds a list of objects, whose fields the tool checks itself. */
    InputSchema objects(String name, int min, int max, String description) {
        return add(
                name,
                description,
                JsonObject.of(
                        "type", "array", "items", JsonObject.of("type", "object"), "minItems", min, "maxItems", max));
    }

    InputSchema object(String name, String description) {
        return add(name, description, JsonObject.of("type", "object"));
    }

    InputSchema choice(String name, List<String> values, String description) {
        return add(name, description, oneOf(values));
    }

    InputSchema choices(String name, List<String> values, String description) {
        return add(name, description, JsonObject.of("type", "array", "items", oneOf(values)));
    }

    /** Adds {@code from} and {@code to}. */
    InputSchema period() {
        return text("from", "First day, as YYYY-MM-DD.").text("to", "Last day (inclusive), as YYYY-MM-DD.");
    }

    /** Adds {@code zone}, which is UTC by default. */
    InputSchema zone() {
        return text("zone", "The user's time zone, such as Europe/Berlin, for days and times. Default: UTC.");
    }

    /** Adds {@code limit} and {@code offset}. */
    InputSchema paging(Paging paging) {
        return integer("limit", 1, paging.max(), "Items per page. Default: " + paging.standard() + ".")
                .integer("offset", 0, Integer.MAX_VALUE, "The next_offset of the previous page.");
    }

    InputSchema required(String... names) {
        schema.put("required", new JsonArray(List.of(names)));
        return this;
    }

    /** The schema as JSON. */
    public String encode() {
        return schema.encode();
    }

    boolean has(String name) {
        return properties.containsKey(name);
    }

    /** Returns a schema with only the types and choices of some arguments, and with other descriptions, which may be empty. */
    JsonObject shorten(SequencedMap<String, String> descriptions) {
        var kept = new JsonObject();
        descriptions.forEach((name, description) -> {
            JsonObject property = Results.pick(properties.getJsonObject(name).copy(), "type", "enum", "items");
            Results.putText(property, "description", description);
            kept.put(name, property);
        });
        return Results.pick(schema, "type", "required").put("properties", kept);
    }

    private static JsonObject oneOf(List<String> values) {
        return JsonObject.of("type", "string", "enum", new JsonArray(values));
    }

    private InputSchema add(String name, String description, JsonObject property) {
        properties.put(name, property.put("description", description));
        return this;
    }
}
