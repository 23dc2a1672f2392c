package datapunk.lake.formats.json;

import datapunk.lake.formats.ContentHead;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * The names at the top level of a JSON content, as far as they are in its head. They help to recognise its format.
 *
 * @param root kind of the content
 * @param names of an object: its names; of an array: the names in its objects
 */
public record JsonOutline(Root root, Set<String> names) {
    private static final JsonOutline NONE = new JsonOutline(Root.OTHER, Set.of());

    /** Kind of a JSON content. */
    public enum Root {
        OBJECT,
        ARRAY,
        /** Neither of them, or not JSON at all. */
        OTHER
    }

    /** The outline of this head. Names after a damaged or truncated value are missing. */
    public static JsonOutline of(ContentHead head) {
        boolean object = head.startsWith('{');
        return object || head.startsWith('[')
                ? head.look(
                        JsonOutline.class, h -> read(h.latin1(ContentHead.LENGTH), object ? Root.OBJECT : Root.ARRAY))
                : NONE;
    }

    /** The outline of an array at the top level of an object. It has no names when the array is not in this head. */
    public static JsonOutline ofArray(ContentHead head, String name) {
        if (!of(head).names.contains(name)) {
            return NONE;
        }
        String text = head.latin1(ContentHead.LENGTH);
        byte[] quoted = ('"' + name + '"').getBytes(StandardCharsets.UTF_8);
        int begin = text.indexOf('[', text.indexOf(new String(quoted, StandardCharsets.ISO_8859_1)));
        return begin < 0 ? NONE : read(text.substring(begin), Root.ARRAY);
    }

    /** The text has one character for each byte: the structure of JSON is ASCII, so it need not be decoded. */
    private static JsonOutline read(String text, Root root) {
        var names = new OutlineNames(text);
        collect(text, root == Root.OBJECT ? 1 : 2, names);
        return new JsonOutline(root, names);
    }

    /** This is done for every content, so it is several times faster than a parser. */
    private static void collect(String text, int wantedDepth, OutlineNames names) {
        int depth = 0;
        for (int i = 0; i < text.length(); i++) {
            switch (text.charAt(i)) {
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                case '"' -> {
                    int end = endOfString(text, i + 1);
                    if (depth == wantedDepth && isName(text, end + 1)) {
                        names.addRange(i + 1, end);
                    }
                    i = end;
                }
                default -> {}
            }
        }
    }

    /** Position of the quote that ends a string, or the length of the text. */
    private static int endOfString(String text, int from) {
        int end = text.indexOf('"', from);
        while (end > 0 && isEscaped(text, end)) {
            end = text.indexOf('"', end + 1);
        }
        return end < 0 ? text.length() : end;
    }

    private static boolean isEscaped(String text, int at) {
        int first = at;
        while (text.charAt(first - 1) == '\\') {
            first--;
        }
        return (at - first) % 2 == 1;
    }

    private static boolean isName(String text, int afterString) {
        int at = afterString;
        while (at < text.length() && text.charAt(at) <= ' ') {
            at++;
        }
        return at < text.length() && text.charAt(at) == ':';
    }

    /** Whether any of these names is present. */
    public boolean hasAny(String... wanted) {
        for (String name : wanted) {
            if (names.contains(name)) {
                return true;
            }
        }
        return false;
    }
}
