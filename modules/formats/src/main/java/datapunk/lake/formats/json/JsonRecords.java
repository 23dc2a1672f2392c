package datapunk.lake.formats.json;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.DocumentEnd;
import datapunk.lake.formats.Sink;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads a content that is either one array of records or has one record in each line. */
public final class JsonRecords {
    private static final int BUFFER = 1 << 16;

    private final Set<String> dropped;
    private final Consumer<JsonElement> each;
    private final JsonTreeParser parser;
    private byte[] line = new byte[BUFFER];
    private int length;
    private long position;

    private JsonRecords(Set<String> dropped, Consumer<JsonElement> each) {
        this.dropped = dropped;
        this.each = each;
        this.parser = new JsonTreeParser(dropped);
    }

    /** Whether the content starts with an array, or with a line that holds more than an opening brace. */
    public static boolean mayBeIn(ContentHead head) {
        return head.startsWith('[')
                || (head.startsWith('{')
                        && head.text().lines().findFirst().orElse("").contains(":"));
    }

    /**
     * Passes on each record, and reports damage. A damaged line does not affect the others.
     *
     * @param dropped see {@link JsonElementReader}
     */
    public static void read(InputStream bytes, Set<String> dropped, Sink sink, Consumer<JsonElement> each)
            throws IOException {
        byte[] start = bytes.readNBytes(256);
        var whole = new SequenceInputStream(new ByteArrayInputStream(start), bytes);
        if (new ContentHead(start).startsWith('{')) {
            new JsonRecords(dropped, each).readLines(whole, sink);
        } else {
            new JsonElementReader(whole, Set.of(""), dropped).forEach(sink, each);
        }
    }

    private void readLines(InputStream in, Sink sink) throws IOException {
        byte[] buffer = new byte[BUFFER];
        long offset = 0;
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
            int from = 0;
            for (int i = 0; i < n; i++) {
                if (buffer[i] == '\n') {
                    append(buffer, from, i);
                    endLine();
                    from = i + 1;
                    position = offset + from;
                }
            }
            append(buffer, from, n);
            offset += n;
        }
        if (!endLine()) {
            sink.partial("The file is truncated at byte " + offset
                    + ". The lines before it were kept. Export it again to get the rest.");
        }
    }

    private void append(byte[] bytes, int from, int to) {
        int count = Math.min(to - from, JsonElementReader.MAX_ELEMENT_BYTES + 1 - length);
        if (length + count > line.length) {
            line = Arrays.copyOf(line, 2 * (length + count));
        }
        System.arraycopy(bytes, from, line, length, count);
        length += count;
    }

    /** Passes on the current line, and returns whether it was valid or blank. */
    private boolean endLine() {
        int from = length > 2 && line[0] == (byte) 0xEF ? 3 : 0;
        int to = length;
        boolean isTooLarge = length > JsonElementReader.MAX_ELEMENT_BYTES;
        length = 0;
        while (to > from && DocumentEnd.isPadding(line[to - 1])) {
            to--;
        }
        if (to == from) {
            return true;
        }
        JsonElement element = switch (isTooLarge
                ? new JsonTreeParser.Result.Refused("element-too-large")
                : parser.parse(line, from, to)) {
            case JsonTreeParser.Result.Parsed(var tree) -> new JsonElement("", position, tree, Optional.empty(), "");
            case JsonTreeParser.Result.Refused(var reason) ->
                new JsonElement(
                        "",
                        position,
                        JsonTree.AbsentNode.MISSING,
                        Optional.of(reason),
                        JsonElement.beginning(line, to, dropped));
        };
        each.accept(element);
        return element.rejectReason().isEmpty();
    }
}
