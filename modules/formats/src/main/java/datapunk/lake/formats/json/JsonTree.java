package datapunk.lake.formats.json;

import datapunk.lake.formats.xml.DecimalNumbers;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * An immutable JSON value. Getters are lenient: a value that is missing or of another kind counts as absent, and a
 * number may be written as text. Texts never have U+0000 or half a surrogate pair; U+FFFD replaces them.
 */
public sealed interface JsonTree {

    /** An object, with its names in alphabetical order. */
    final class ObjectNode implements JsonTree {
        private static final ObjectNode EMPTY = new ObjectNode(FieldNames.NONE, new JsonTree[0]);

        private final FieldNames names;
        private final JsonTree[] values;

        /** An object of these names. @param values in the order of the names; nobody changes them any more */
        ObjectNode(FieldNames names, JsonTree[] values) {
            this.names = names;
            this.values = values;
        }

        FieldNames fieldNames() {
            return names;
        }

        JsonTree value(int index) {
            return values[index];
        }

        @Override
        public JsonTree with(String name, JsonTree value) {
            int index = names.indexOf(name);
            if (index < 0) {
                return names.with(values, name, value);
            }
            JsonTree[] changed = values.clone();
            changed[index] = value;
            return new ObjectNode(names, changed);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof ObjectNode o && o.names.equals(names) && Arrays.equals(o.values, values);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(values);
        }

        @Override
        public String toString() {
            return JsonTreeWriter.toText(this);
        }
    }

    /** An array. */
    record ArrayNode(List<JsonTree> list) implements JsonTree {
        /** An array of these values. */
        public ArrayNode {
            list = List.copyOf(list);
        }
    }

    /** A string. */
    final class TextNode implements JsonTree {
        private final String value;
        private final boolean isPlain;

        /** This text. */
        public TextNode(String value) {
            this(value, false);
        }

        /** This text. @param isPlain whether it is known to need no escapes in JSON */
        TextNode(String value, boolean isPlain) {
            this.value = value;
            this.isPlain = isPlain;
        }

        String value() {
            return value;
        }

        boolean isPlain() {
            return isPlain;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof TextNode t && t.value.equals(value);
        }

        @Override
        public int hashCode() {
            return value.hashCode();
        }

        @Override
        public String toString() {
            return value;
        }
    }

    /** A number. @param raw as the source writes it */
    record NumberNode(String raw) implements JsonTree {}

    /** A whole number, written without a fraction or an exponent. */
    record WholeNode(long value) implements JsonTree {}

    /** True or false. */
    record BooleanNode(boolean value) implements JsonTree {
        static final BooleanNode TRUE = new BooleanNode(true);
        static final BooleanNode FALSE = new BooleanNode(false);
    }

    /** No value. */
    enum AbsentNode implements JsonTree {
        /** The word {@code null}. */
        NULL,
        /** No value at all. */
        MISSING
    }

    /** The value of this name in an object; {@link AbsentNode#MISSING} otherwise. */
    default JsonTree get(String name) {
        if (this instanceof ObjectNode o) {
            int index = o.names.indexOf(name);
            return index < 0 ? AbsentNode.MISSING : o.values[index];
        }
        return AbsentNode.MISSING;
    }

    /** The value at this path of names. */
    default JsonTree at(String... path) {
        JsonTree tree = this;
        for (String name : path) {
            tree = tree.get(name);
        }
        return tree;
    }

    /** The first present value among these names. */
    default JsonTree firstOf(String... names) {
        for (String name : names) {
            JsonTree tree = get(name);
            if (tree.isPresent()) {
                return tree;
            }
        }
        return AbsentNode.MISSING;
    }

    /** Whether there is a value; {@code null} does not count. */
    default boolean isPresent() {
        return !(this instanceof AbsentNode);
    }

    /** The names of an object in alphabetical order; empty for anything else. */
    default Set<String> names() {
        return this instanceof ObjectNode o ? o.names.asSet() : Set.of();
    }

    /** The values of an array; empty for anything else. */
    default List<JsonTree> items() {
        return this instanceof ArrayNode i ? i.list : List.of();
    }

    /** A text, or a number or boolean as written in the source. */
    default Optional<String> text() {
        return switch (this) {
            case TextNode t -> Optional.of(t.value);
            case NumberNode n -> Optional.of(n.raw);
            case WholeNode n -> Optional.of(Long.toString(n.value));
            case BooleanNode t -> Optional.of(Boolean.toString(t.value));
            case ObjectNode _, ArrayNode _, AbsentNode _ -> Optional.empty();
        };
    }

    /** The text without surrounding white space, unless it is blank. */
    default Optional<String> nonBlankText() {
        String text = text().orElse("").strip();
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    /** A finite number, also when written as text. */
    default OptionalDouble number() {
        double value = switch (this) {
            case WholeNode n -> n.value;
            case NumberNode n -> DecimalNumbers.parse(n.raw);
            case TextNode t -> DecimalNumbers.parse(t.value.strip());
            case ObjectNode _, ArrayNode _, BooleanNode _, AbsentNode _ -> Double.NaN;
        };
        return Double.isNaN(value) ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /** A whole number of at most 64 bits, also when written as text or with a fraction of zero. */
    default OptionalLong wholeNumber() {
        if (this instanceof WholeNode n) {
            return OptionalLong.of(n.value);
        }
        if (!(this instanceof NumberNode || this instanceof TextNode)) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(nonBlankText().orElse("")));
        } catch (NumberFormatException e) {
            double value = number().orElse(Double.NaN);
            return Math.rint(value) == value && Math.abs(value) < 1L << 53
                    ? OptionalLong.of((long) value)
                    : OptionalLong.empty();
        }
    }

    /** True or false, also when written as text in any case. */
    default Optional<Boolean> booleanValue() {
        return text().map(t -> t.strip().toLowerCase(Locale.ROOT))
                .filter(t -> t.equals("true") || t.equals("false"))
                .map(Boolean::valueOf);
    }

    /** This object without these names; anything else stays as it is. */
    default JsonTree without(Set<String> names) {
        return this instanceof ObjectNode o ? o.names.without(o, o.values, names) : this;
    }

    /** This object without the value at this path of names. An inner object that becomes empty is removed too. */
    default JsonTree without(String name, String... below) {
        if (!(this instanceof ObjectNode o) || o.names.indexOf(name) < 0) {
            return this;
        }
        JsonTree rest = below.length == 0
                ? emptyObject()
                : get(name).without(below[0], Arrays.copyOfRange(below, 1, below.length));
        return rest.equals(emptyObject()) ? without(Set.of(name)) : o.with(name, rest);
    }

    /** This object with one more value; anything else becomes an object with this value only. */
    default JsonTree with(String name, JsonTree value) {
        return ObjectNode.EMPTY.with(name, value);
    }

    /** An object of these texts. */
    static JsonTree ofTexts(Map<String, String> texts) {
        Map<String, JsonTree> sorted = new TreeMap<>();
        texts.forEach(
                (name, text) -> sorted.put(JsonTextDecoder.clean(name), new TextNode(JsonTextDecoder.clean(text))));
        return new ObjectNode(
                FieldNames.of(List.copyOf(sorted.keySet())), sorted.values().toArray(JsonTree[]::new));
    }

    /** An object without names. */
    static JsonTree emptyObject() {
        return ObjectNode.EMPTY;
    }
}
