package datapunk.lake.formats.json;

import datapunk.lake.formats.DocumentEnd;
import datapunk.lake.formats.Sink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the elements of certain arrays at the top level of a JSON content, one after another, and skips everything else
 * at byte level. It needs memory for one element of at most {@link #MAX_ELEMENT_BYTES} bytes, however large the content
 * is. A byte order mark and white space before the content are allowed.
 */
public final class JsonElementReader {
    /** Most bytes of an element; a larger one is rejected. */
    public static final int MAX_ELEMENT_BYTES = 4 << 20;

    /** Stands for every array in every object at the top level, whatever their names; see {@link #groupNames}. */
    public static final String GROUPED = "*.*";

    private static final String INNER = "[]";
    private static final int MAX_NAME_BYTES = 256;
    private static final int MAX_SKIPPED_NAMES = 32;

    private enum State {
        START,
        IN_OBJECT,
        IN_ARRAY,
        DONE
    }

    private final JsonByteScanner bytes;
    private final JsonTreeParser parser;
    private final Set<String> wanted;
    /** Arrays whose objects are not returned as a whole. */
    private final Set<String> opened;

    private final Set<String> dropped;
    private final List<String> skippedNames = new ArrayList<>();
    private final String[] groupNames = {"", ""};
    private @Nullable UnaryOperator<String> repair;
    private State state = State.START;
    private boolean rootIsArray;
    private boolean inInnerArray;
    /** The name of the object in which the reader is, or of its array, with a dot; empty at the top level. */
    private String within = "";

    private String name = "";
    private long count;
    private Optional<String> damage = Optional.empty();

    /**
     * The elements of {@code in}.
     *
     * @param wanted names of arrays at the top level of an object; the empty name stands for a content that is an array
     *     itself, and {@code []} for one whose elements are again in arrays. If the value of a wanted name is not an array, it is returned as one element. A name with a dot, such as
     *     {@code lists.entries}, is wanted within each object of an array; such an object is not returned as a whole, an
     *     empty one stands for its beginning. A part before a dot that is not wanted itself names an object.
     *     A name that starts with a dot is wanted within each object of a content that is an array.
     * @param dropped names whose values, at any depth, are replaced by an empty object
     */
    public JsonElementReader(InputStream in, Set<String> wanted, Set<String> dropped) {
        this.bytes = new JsonByteScanner(in, MAX_ELEMENT_BYTES);
        this.wanted = Set.copyOf(wanted);
        this.opened = wanted.stream().flatMap(JsonElementReader::enclosing).collect(Collectors.toUnmodifiableSet());
        this.dropped = Set.copyOf(dropped);
        this.parser = new JsonTreeParser(this.dropped);
    }

    /**
     * Parses a malformed element once more after a repair, and returns this reader. Positions stay those of the file.
     *
     * @param change receives and returns the bytes of the element as ISO 8859-1
     */
    public JsonElementReader repairWith(UnaryOperator<String> change) {
        repair = change;
        return this;
    }

    /** The names around a name with dots. */
    private static Stream<String> enclosing(String name) {
        return IntStream.range(0, name.length())
                .filter(i -> name.charAt(i) == '.')
                .mapToObj(i -> name.substring(0, i));
    }

    /** The next element; empty at the end or when the rest is too damaged to be read. */
    public Optional<JsonElement> next() throws IOException {
        while (state != State.DONE) {
            Optional<JsonElement> element = switch (state) {
                case START -> start();
                case IN_OBJECT -> member();
                case IN_ARRAY -> item();
                case DONE -> Optional.empty();
            };
            if (element.isPresent()) {
                count++;
                return element;
            }
        }
        return Optional.empty();
    }

    /** Passes on all remaining elements, and reports damage. */
    public void forEach(Sink sink, Consumer<JsonElement> each) throws IOException {
        for (Optional<JsonElement> next = next(); next.isPresent(); next = next()) {
            each.accept(next.get());
        }
        damage.ifPresent(sink::partial);
    }

    /** Passes on the elements that can be read, as the first of two passes. The second one reports damage. */
    public void survey(Consumer<JsonElement> each) {
        try {
            for (Optional<JsonElement> next = next(); next.isPresent(); next = next()) {
                each.accept(next.get());
            }
        } catch (IOException _) {
            state = State.DONE;
        }
    }

    /** A sentence for the user when the content is truncated or damaged; complete after the last element. */
    public Optional<String> damage() {
        return damage;
    }

    /** Names at the top level that were skipped, at most {@value #MAX_SKIPPED_NAMES}. */
    public List<String> skippedNames() {
        return List.copyOf(skippedNames);
    }

    /** With {@link #GROUPED}, the names of the object and of the array that have the last element. */
    public List<String> groupNames() {
        return List.of(groupNames);
    }

    private Optional<JsonElement> start() throws IOException {
        if (bytes.peek() == 0xEF) {
            bytes.read();
            bytes.read();
            bytes.read();
        }
        int b = bytes.peekNonBlank();
        if (b == '{') {
            state = State.IN_OBJECT;
        } else if (b == '[' && (wanted.contains("") || wanted.contains(INNER))) {
            state = State.IN_ARRAY;
            rootIsArray = true;
        } else if (b == JsonByteScanner.END) {
            return endDamaged("The file is empty.");
        } else {
            return endDamaged("The file does not start with the expected JSON. Export it again.");
        }
        bytes.read();
        return Optional.empty();
    }

    private Optional<JsonElement> member() throws IOException {
        int b = bytes.peekNonBlank();
        switch (b) {
            case ',' -> bytes.read();
            case '}' -> {
                bytes.read();
                if (within.isEmpty()) {
                    finish();
                } else {
                    name = within.substring(0, within.length() - 1);
                    within = name.substring(0, name.lastIndexOf('.') + 1);
                    state = wanted.contains(name) ? State.IN_ARRAY : State.IN_OBJECT;
                }
            }
            case '"' -> {
                return namedValue();
            }
            case JsonByteScanner.END -> cut();
            default -> unexpected();
        }
        return Optional.empty();
    }

    private Optional<JsonElement> namedValue() throws IOException {
        bytes.startCapture();
        boolean complete = bytes.skipString();
        bytes.stopCapture();
        if (!complete || bytes.peekNonBlank() == JsonByteScanner.END) {
            return cut();
        }
        String decoded = bytes.capturedLength() > MAX_NAME_BYTES
                ? null
                : new JsonTextDecoder().decode(bytes.captured(), 0, bytes.capturedLength());
        name = within + (decoded == null ? "…" : decoded);
        if (wanted.contains(GROUPED)) {
            groupNames[within.isEmpty() ? 0 : 1] = name.substring(within.length());
            name = within + "*";
        }
        bytes.shrink();
        if (bytes.peekNonBlank() != ':') {
            return unexpected();
        }
        bytes.read();
        int b = bytes.peekNonBlank();
        if (!wanted.contains(name)) {
            if (b == '{' && opened.contains(name)) {
                bytes.read();
                within = name + '.';
                return Optional.empty();
            }
            if (within.isEmpty() && skippedNames.size() < MAX_SKIPPED_NAMES) {
                skippedNames.add(name);
            }
            return bytes.skipValue() ? Optional.empty() : bytes.peek() == JsonByteScanner.END ? cut() : unexpected();
        }
        if (b == '[') {
            bytes.read();
            state = State.IN_ARRAY;
            return Optional.empty();
        }
        return element(b);
    }

    private Optional<JsonElement> item() throws IOException {
        int b = bytes.peekNonBlank();
        switch (b) {
            case ',' -> bytes.read();
            case ']' -> {
                bytes.read();
                if (inInnerArray) {
                    inInnerArray = false;
                } else if (rootIsArray && within.isEmpty()) {
                    finish();
                } else {
                    state = State.IN_OBJECT;
                }
            }
            case '[' -> {
                if (inInnerArray || !wanted.contains(INNER)) {
                    return element(b);
                }
                bytes.read();
                inInnerArray = true;
            }
            default -> {
                return b == '{' && opened.contains(name) ? open() : element(b);
            }
        }
        return Optional.empty();
    }

    private Optional<JsonElement> open() throws IOException {
        long position = bytes.offset();
        bytes.read();
        state = State.IN_OBJECT;
        within = name + '.';
        return Optional.of(new JsonElement(name, position, JsonTree.emptyObject(), Optional.empty(), ""));
    }

    /** The value that begins with this byte, which is still unread. */
    private Optional<JsonElement> element(int first) throws IOException {
        if (first == JsonByteScanner.END) {
            return cut();
        }
        if (first == '}' || first == ']' || first == ':' || first == ',') {
            return unexpected();
        }
        long position = bytes.offset();
        JsonTree tree = first == '{' || first == '[' || first == '"' ? bytes.parse(parser) : null;
        if (tree != null) {
            return Optional.of(new JsonElement(name, position, tree, Optional.empty(), ""));
        }
        bytes.startCapture();
        boolean complete = bytes.skipValue();
        bytes.stopCapture();
        Optional<JsonElement> element = Optional.of(
                complete
                        ? parsed(position)
                        : rejected(position, bytes.peek() == JsonByteScanner.END ? "cut-off" : "json-malformed"));
        bytes.shrink();
        if (!complete) {
            if (bytes.peek() == JsonByteScanner.END) {
                cut();
            } else {
                unexpected();
            }
        }
        return element;
    }

    private JsonElement parsed(long position) {
        if (bytes.overflow()) {
            return rejected(position, "element-too-large");
        }
        JsonTreeParser.Result result = parser.parse(bytes.captured(), 0, bytes.capturedLength());
        if (repair != null && result instanceof JsonTreeParser.Result.Refused) {
            byte[] repaired = repair.apply(
                            new String(bytes.captured(), 0, bytes.capturedLength(), StandardCharsets.ISO_8859_1))
                    .getBytes(StandardCharsets.ISO_8859_1);
            result = parser.parse(repaired, 0, repaired.length);
        }
        return switch (result) {
            case JsonTreeParser.Result.Parsed(var tree) -> new JsonElement(name, position, tree, Optional.empty(), "");
            case JsonTreeParser.Result.Refused(var reason) -> rejected(position, reason);
        };
    }

    private JsonElement rejected(long position, String reason) {
        String fragment = JsonElement.beginning(bytes.captured(), bytes.capturedLength(), dropped);
        return new JsonElement(name, position, JsonTree.AbsentNode.MISSING, Optional.of(reason), fragment);
    }

    private void finish() throws IOException {
        state = State.DONE;
        while (DocumentEnd.isPadding(bytes.peek())) {
            bytes.read();
        }
        if (bytes.peek() != JsonByteScanner.END) {
            endDamaged(DocumentEnd.sentence(bytes.offset()));
        }
    }

    private Optional<JsonElement> cut() {
        return endDamaged("The file is truncated at byte " + bytes.offset() + ". The " + count
                + " elements before it were kept. Export it again to get the rest.");
    }

    private Optional<JsonElement> unexpected() {
        return endDamaged("The file is damaged at byte " + bytes.offset() + ". The " + count
                + " elements before it were kept. Export it again to get the rest.");
    }

    private Optional<JsonElement> endDamaged(String why) {
        state = State.DONE;
        damage = Optional.of(why);
        return Optional.empty();
    }
}
