package datapunk.lake.media.document;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.InflaterInputStream;

/**
 * Reads a dynamic XFA form, whose only page asks for another viewer. The form is XML in the streams of the PDF: a template
 * with the labels, and data sets with what was entered. They are found by how they begin, which needs no PDF parser but
 * fails if the file is encrypted. Saving a form appends new data sets, so the last ones count.
 */
final class XfaForm implements MarkupCursor.Visitor {
    private static final Pattern STREAM = Pattern.compile("(?<!end)stream\r?\n");
    private static final Pattern PACKET =
            Pattern.compile("\\s*+(?:<\\?[^>]*+>\\s*+)*+<(?:\\w++:)?(xdp|template|datasets)\\s");
    private static final int HEAD_BYTES = 512;
    private static final int MAX_PACKET_BYTES = 4 << 20;

    /** Code, lists of choices, hints, pictures and descriptions of the data. */
    private static final Set<String> SKIPPED =
            Set.of("script", "variables", "items", "desc", "extras", "image", "dataDescription");

    /** A longer value without spaces is a picture or a signature. */
    private static final Pattern ENCODED = Pattern.compile("[\\w+/=\r\n]{500,}+");

    /** Some versions of Firefox do not escape it when they save a form. */
    private static final Pattern BARE_AMPERSAND = Pattern.compile("&(?!#?\\w{1,8};)");

    private final PageCollector pages;
    private final Deque<String> open = new ArrayDeque<>();
    private final StringBuilder value = new StringBuilder();

    private XfaForm(PageCollector pages) {
        this.pages = pages;
    }

    /** Adds the labels and entries of the form in a file, which is given in Latin-1. */
    static void add(String file, PageCollector pages) {
        byte[] bytes = file.getBytes(StandardCharsets.ISO_8859_1);
        Map<String, Integer> starts = new TreeMap<>();
        STREAM.matcher(file).results().forEach(stream -> {
            var head = PACKET.matcher(readStream(bytes, stream.end(), HEAD_BYTES));
            if (head.lookingAt()) {
                starts.put(head.group(1), stream.end());
            }
        });
        for (int start : starts.values()) {
            var form = new XfaForm(pages);
            String packet = readStream(bytes, start, MAX_PACKET_BYTES);
            MarkupCursor.visit(BARE_AMPERSAND.matcher(packet).replaceAll("&amp;"), form);
            // The first packet of several opens an element that only the last one closes.
            pages.cutIf(packet.isEmpty() || form.open.size() > 1);
        }
    }

    /** Returns the start of a stream. If it is not compressed, the text may go on beyond its end. A damaged one is empty. */
    private static String readStream(byte[] file, int start, int limit) {
        var plain = new ByteArrayInputStream(file, start, file.length - start);
        boolean isCompressed = start < file.length && (file[start] & 0x8f) == 8;
        try (InputStream in = isCompressed ? new InflaterInputStream(plain) : plain) {
            return new String(in.readNBytes(limit), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    @Override
    public void start(String name, MarkupCursor cursor) {
        open.push(name);
    }

    @Override
    public void text(String text) {
        boolean isLabel = open.contains("template") && (open.contains("text") || open.contains("exData"));
        if ((isLabel || isInData()) && open.stream().noneMatch(SKIPPED::contains)) {
            value.append(text);
        }
    }

    /** An entry follows the name of its field, so that a password is masked. */
    @Override
    public void end(String name) {
        String text = value.toString().strip();
        if (!name.equals("span")) {
            if (!text.isEmpty() && !ENCODED.matcher(text).matches()) {
                pages.add((isInData() && !open.contains("body") ? name + ": " : "") + text + "\n");
            }
            value.setLength(0);
        }
        open.pop();
    }

    private boolean isInData() {
        return open.contains("datasets") && open.contains("data");
    }
}
