package datapunk.lake.formats.json;

import java.util.Iterator;
import java.util.Set;

/**
 * Writes a {@link JsonTree} as compact JSON with names in alphabetical order, so that equal values always give the same
 * text. Numbers stay as written; a number that the database cannot store is written as text.
 */
public final class JsonTreeWriter {
    private static final int MAX_NUMBER_LENGTH = 200;
    private static final double MAX_EXPONENT = 400;
    private static final int USUAL_NESTED_LENGTH = 200;
    private static final int USUAL_SCALAR_LENGTH = 18;

    private final StringBuilder out;
    private final int limit;

    private JsonTreeWriter(int capacity, int limit) {
        this.out = new StringBuilder(capacity);
        this.limit = limit;
    }

    /** The whole text. */
    public static String toText(JsonTree tree) {
        return toText(tree, Integer.MAX_VALUE);
    }

    /** The text of an object without some of its names. */
    public static String toText(JsonTree object, Set<String> without) {
        return toText(object.without(without));
    }

    /** The first {@code limit} characters of the text. */
    public static String toText(JsonTree tree, int limit) {
        var text = new JsonTreeWriter(Math.min(estimateLength(tree), limit), limit);
        text.write(tree);
        if (text.out.length() > limit) {
            boolean split = Character.isHighSurrogate(text.out.charAt(limit - 1));
            text.out.setLength(split ? limit - 1 : limit);
        }
        return text.out.toString();
    }

    /** Looks only at the top level. A buffer that fits saves more than that costs. */
    private static int estimateLength(JsonTree tree) {
        if (!(tree instanceof JsonTree.ObjectNode object)) {
            return estimateValueLength(tree);
        }
        int length = 2;
        for (int i = 0; i < object.fieldNames().size(); i++) {
            length += object.fieldNames().written(i).length() + estimateValueLength(object.value(i)) + 1;
        }
        return length;
    }

    private static int estimateValueLength(JsonTree value) {
        if (value instanceof JsonTree.TextNode text) {
            return text.value().length() + 2;
        }
        boolean nested = value instanceof JsonTree.ObjectNode || value instanceof JsonTree.ArrayNode;
        return nested ? USUAL_NESTED_LENGTH : USUAL_SCALAR_LENGTH;
    }

    private void write(JsonTree tree) {
        switch (tree) {
            case JsonTree.TextNode t -> text(t);
            case JsonTree.ObjectNode m -> members(m);
            case JsonTree.ArrayNode i -> items(i);
            case JsonTree.NumberNode n -> number(n.raw());
            case JsonTree.WholeNode n -> out.append(n.value());
            case JsonTree.BooleanNode t -> out.append(t.value());
            case JsonTree.AbsentNode _ -> out.append("null");
        }
    }

    private void text(JsonTree.TextNode text) {
        if (text.isPlain()) {
            out.append('"').append(text.value()).append('"');
        } else {
            quoted(text.value());
        }
    }

    private void members(JsonTree.ObjectNode object) {
        out.append('{');
        FieldNames names = object.fieldNames();
        for (int i = 0; i < names.size() && out.length() < limit; i++) {
            if (i > 0) {
                out.append(',');
            }
            out.append(names.written(i));
            write(object.value(i));
        }
        out.append('}');
    }

    private void items(JsonTree.ArrayNode array) {
        out.append('[');
        Iterator<JsonTree> items = array.list().iterator();
        while (items.hasNext() && out.length() < limit) {
            write(items.next());
            if (items.hasNext()) {
                out.append(',');
            }
        }
        out.append(']');
    }

    private void number(String raw) {
        int e = Math.max(raw.indexOf('e'), raw.indexOf('E'));
        boolean storable = raw.length() <= MAX_NUMBER_LENGTH
                && (e < 0 || Math.abs(Double.parseDouble(raw.substring(e + 1))) <= MAX_EXPONENT);
        if (storable) {
            out.append(raw);
        } else {
            quoted(raw);
        }
    }

    private void quoted(String text) {
        out.append('"');
        int end = Math.min(text.length(), limit);
        int plain = 0;
        for (int i = 0; i < end; i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\') {
                out.append(text, plain, i);
                escaped(c);
                plain = i + 1;
            }
        }
        if (plain == 0 && end == text.length()) {
            out.append(text).append('"');
        } else {
            out.append(text, plain, end).append('"');
        }
    }

    private void escaped(char c) {
        switch (c) {
            case '"' -> out.append("\\\"");
            case '\\' -> out.append("\\\\");
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            default -> out.append("\\u00").append(c < 16 ? '0' : '1').append(Character.forDigit(c & 15, 16));
        }
    }
}
