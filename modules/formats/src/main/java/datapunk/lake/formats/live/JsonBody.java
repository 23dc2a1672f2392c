package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonDocument;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonTree;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the values in a body: one, an array of them, or one in each line. Of a damaged list it saves what it can. */
final class JsonBody {
    /** Beyond these the rest is one reject, so that millions of tiny values cannot keep other messages waiting. */
    private static final int MOST_ELEMENTS = 100_000;

    private JsonBody() {}

    /** The first byte that is neither white space nor a byte order mark, or -1. */
    static int firstByte(byte[] bytes) {
        boolean marked = bytes.length > 2 && bytes[0] == (byte) 0xEF && bytes[1] == (byte) 0xBB;
        for (int i = marked ? 3 : 0; i < bytes.length; i++) {
            if (!Character.isWhitespace(bytes[i] & 0xff)) {
                return bytes[i] & 0xff;
            }
        }
        return -1;
    }

    static void read(byte[] bytes, Elements elements, Consumer<JsonTree> values) {
        Consumer<JsonElement> each = element -> element.rejectReason()
                .ifPresentOrElse(
                        reason -> elements.rejectNext(reason, "", element.fragment()),
                        () -> values.accept(element.tree()));
        JsonElement whole = new JsonDocument().read(bytes);
        int first = firstByte(bytes);
        if (whole.tree() instanceof JsonTree.ArrayNode(var list)) {
            list.forEach(values);
        } else if (whole.rejectReason().isEmpty()) {
            values.accept(whole.tree());
        } else if (first == '{' && RecordLists.areExpected(elements)) {
            RecordLists.stream(bytes, elements);
        } else if (first != '[' && hasLinesOfObjects(bytes)) {
            lines(bytes, elements, each);
        } else if (first != '[' && first != '{') {
            elements.rejectUnknown(bytes);
        } else if (!list(bytes, elements, each)) {
            each.accept(whole);
        }
    }

    /** Whether there are several lines, of which one begins and ends with a brace. */
    private static boolean hasLinesOfObjects(byte[] bytes) {
        if (endOfLine(bytes, 0) >= bytes.length - 1) {
            return false;
        }
        for (int from = 0, to; from < bytes.length; from = to + 1) {
            to = endOfLine(bytes, from);
            int last = to - 1;
            while (last > from && Character.isWhitespace(bytes[last] & 0xff)) {
                last--;
            }
            if (bytes[from] == '{' && bytes[last] == '}') {
                return true;
            }
        }
        return false;
    }

    private static void lines(byte[] bytes, Elements elements, Consumer<JsonElement> each) {
        var document = new JsonDocument();
        for (int from = 0, to; from < bytes.length; from = to + 1) {
            to = endOfLine(bytes, from);
            byte[] line = Arrays.copyOfRange(bytes, from, to);
            if (firstByte(line) >= 0) {
                if (rejectsRest(elements)) {
                    return;
                }
                each.accept(document.read(line));
            }
        }
    }

    static boolean rejectsRest(Elements elements) {
        boolean full = elements.index() + 1 >= MOST_ELEMENTS;
        if (full) {
            elements.rejectNext("too-many-records", "", "");
        }
        return full;
    }

    private static int endOfLine(byte[] bytes, int from) {
        int end = from;
        while (end < bytes.length && bytes[end] != '\n') {
            end++;
        }
        return end;
    }

    /** Reads a list that is damaged or too long for one tree. @return whether there was one */
    private static boolean list(byte[] bytes, Elements elements, Consumer<JsonElement> each) {
        var list = new JsonElementReader(new ByteArrayInputStream(bytes), Set.of("", "locations"), Set.of());
        Optional<JsonElement> last = Optional.empty();
        try {
            for (Optional<JsonElement> next = list.next(); next.isPresent(); next = list.next()) {
                if (rejectsRest(elements)) {
                    return true;
                }
                each.accept(next.get());
                last = next;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("bytes in memory can always be read", e);
        }
        if (list.damage().isPresent()
                && last.isPresent()
                && last.get().rejectReason().isEmpty()) {
            elements.partial(
                    "Cannot read the JSON past the record at byte " + last.get().position() + ".");
        }
        return last.isPresent();
    }
}
