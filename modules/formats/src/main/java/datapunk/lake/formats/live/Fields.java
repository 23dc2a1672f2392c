package datapunk.lake.formats.live;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values of one element by name. What is understood is taken out, and the rest becomes its attributes. */
final class Fields {
    /** What templates write for a value that they do not have. */
    private static final Set<String> NOTHING = Set.of("", "null", "None", "unavailable", "NaN");

    /** Most characters of one value, and of all attributes. */
    static final int LONGEST = 4096;

    private static final int MOST = 256;

    private final JsonTree source;
    private final Map<String, JsonTree> values = new TreeMap<>();
    private boolean tooLarge;

    /** The members of an object. */
    Fields(JsonTree source) {
        this(source, source);
    }

    /** @param source what is shown if the element is rejected */
    Fields(JsonTree source, JsonTree members) {
        this.source = source;
        add(members);
    }

    static JsonTree node(double number) {
        return Double.isFinite(number) ? new JsonTree.NumberNode(Double.toString(number)) : JsonTree.AbsentNode.MISSING;
    }

    /** Adds those members of an object whose names are new. */
    void add(JsonTree object) {
        tooLarge |= object.names().size() > MOST;
        for (String name : tooLarge ? Set.<String>of() : object.names()) {
            if (!values.containsKey(name)) {
                put(name, object.get(name));
            }
        }
    }

    /** Whether members were not added because there are too many, or one is too long. */
    boolean isTooLarge() {
        return tooLarge;
    }

    /** Replaces an inner object by its members. */
    void lift(String name) {
        if (get(name) instanceof JsonTree.ObjectNode) {
            add(take(name));
        }
    }

    /** Sets a value, unless it says nothing. */
    void put(String name, JsonTree value) {
        boolean nothing = value instanceof JsonTree.TextNode
                ? NOTHING.contains(value.text().orElse(""))
                : !value.isPresent() || value.equals(JsonTree.emptyObject());
        if (name.length() + value.text().orElse("").length() > LONGEST) {
            tooLarge = true;
        } else if (!nothing) {
            values.put(name, value);
        }
    }

    JsonTree get(String name) {
        return values.getOrDefault(name, JsonTree.AbsentNode.MISSING);
    }

    boolean has(String... anyOf) {
        for (String name : anyOf) {
            if (values.containsKey(name)) {
                return true;
            }
        }
        return false;
    }

    /** Takes all of these out. @return the first that was there */
    JsonTree take(String... names) {
        JsonTree first = JsonTree.AbsentNode.MISSING;
        for (String name : names) {
            JsonTree value = values.remove(name);
            first = first.isPresent() || value == null ? first : value;
        }
        return first;
    }

    /** Takes out the first of these that is a number. */
    OptionalDouble takeNumber(String... names) {
        for (String name : names) {
            OptionalDouble number = get(name).number();
            if (number.isPresent()) {
                values.remove(name);
                return number;
            }
        }
        return OptionalDouble.empty();
    }

    /** What is left as a JSON object, or null. It ends with the member that makes it too long. */
    @Nullable
    String rest() {
        var rest = new AttributesBuilder();
        values.forEach((name, value) -> {
            if (rest.length() <= LONGEST) {
                rest.putJson(name, JsonTreeWriter.toText(value, LONGEST));
            }
        });
        return rest.build();
    }

    String fragment() {
        return Elements.fragment(source);
    }
}
