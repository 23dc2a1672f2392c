package datapunk.lake.media.document;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hints from the bytes of a PDF, which spare most files a second program. Pictures and embedded files are streams, whose
 * descriptions are neither compressed nor encrypted.
 *
 * @param latin1 the bytes as text; empty if there are too many
 */
record PdfBytes(String latin1) {
    private static final int MAX_BYTES = 4 << 20;
    private static final long LARGE_NUMBER = 1_000_000;
    private static final int MIN_INLINE_BYTES = 10_000;
    private static final Pattern TYPED = Pattern.compile("/(Type|Subtype|Length1|N)\\b");

    /** A number, or a reference to one such as {@code 12 0 R}. */
    private static final Pattern NUMBER = Pattern.compile("\\s++(\\d{1,6})(\\s++\\d++\\s++R)?");

    static PdfBytes read(Path file) throws IOException {
        return new PdfBytes(Files.size(file) > MAX_BYTES ? "" : Files.readString(file, StandardCharsets.ISO_8859_1));
    }

    boolean has(String name) {
        return latin1.contains(name);
    }

    /** Counts the pixels of the largest picture, at most. Those of one width count together, because they may be its strips. */
    long countPixels() {
        List<Long> widths = listNumbers("/Width");
        List<Long> heights = listNumbers("/Height");
        if (latin1.isEmpty() || widths.size() != heights.size()) {
            return Long.MAX_VALUE;
        }
        Map<Long, Long> pixels = new HashMap<>();
        for (int i = 0; i < widths.size(); i++) {
            pixels.merge(widths.get(i), widths.get(i) * heights.get(i), Long::sum);
        }
        return pixels.values().stream().reduce(0L, Math::max);
    }

    /**
     * Whether the content of a page is long enough to hold a scan itself. Unlike fonts, pictures and colour profiles, such a
     * stream is described only by its length and filter.
     */
    boolean mayHaveInlineScan() {
        for (int end = latin1.indexOf("endstream"), from = 0; end >= 0; end = latin1.indexOf("endstream", from)) {
            int start = latin1.indexOf("stream", from);
            if (end - start >= MIN_INLINE_BYTES) {
                String description = latin1.substring(from, start);
                if (!TYPED.matcher(description.substring(description.lastIndexOf("obj") + 1))
                        .find()) {
                    return true;
                }
            }
            from = end + "endstream".length();
        }
        return false;
    }

    /** A reference counts as a large number. */
    private List<Long> listNumbers(String key) {
        List<Long> numbers = new ArrayList<>();
        Matcher number = NUMBER.matcher(latin1);
        for (int at = latin1.indexOf(key); at >= 0; at = latin1.indexOf(key, at + 1)) {
            if (number.region(at + key.length(), latin1.length()).lookingAt()) {
                numbers.add(number.group(2) == null ? Long.parseLong(number.group(1)) : LARGE_NUMBER);
            }
        }
        return numbers;
    }
}
