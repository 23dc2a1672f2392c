package datapunk.lake.formats.json;

import datapunk.lake.formats.AttributesBuilder;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Keeps the fields of a source entry that have no place in its item as attributes. */
public final class OtherFields {
    private static final Set<String> NOTHING = Set.of("null", "false", "\"\"", "[]", "{}");

    private OtherFields() {}

    /**
     * Adds the values of an object under their own names, except those that are false or empty.
     *
     * @param read names whose values are stored elsewhere
     * @param reserved attributes that the lake gives a meaning; such a name gets the prefix {@code source_}
     * @param decode applied to the JSON text of each value
     */
    public static void put(
            AttributesBuilder attributes,
            JsonTree source,
            Set<String> read,
            Set<String> reserved,
            UnaryOperator<String> decode) {
        for (String name : source.names()) {
            if (!read.contains(name)) {
                put(attributes, name, source.get(name), reserved, decode);
            }
        }
    }

    /** The same for one value. */
    public static void put(
            AttributesBuilder attributes,
            String name,
            JsonTree value,
            Set<String> reserved,
            UnaryOperator<String> decode) {
        // A writer for each of the many small values would allocate far more than they need.
        String json = switch (value) {
            case JsonTree.AbsentNode _ -> "null";
            case JsonTree.BooleanNode flag -> Boolean.toString(flag.value());
            case JsonTree.WholeNode number -> Long.toString(number.value());
            case JsonTree.TextNode text when text.isPlain() -> decode.apply('"' + text.value() + '"');
            default -> decode.apply(JsonTreeWriter.toText(value));
        };
        if (!NOTHING.contains(json)) {
            attributes.putJson(reserved.contains(name) ? "source_" + name : name, json);
        }
    }
}
