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
record PdfBytes(long size, String latin1) {
    private static final int MAX_BYTES = 4 << 20;

    /** Nearly a page of A5 at 72 dots per inch, which is too coarse to be recognised. */
    private static final long MIN_SCAN_PIXELS = 240_000;

    /** A number, or a reference to one such as {@code 12 0 R}. */
    private static final Pattern NUMBER = Pattern.compile("\\s++(\\d{1,6})(\\s++\\d++\\s++R)?");

    static PdfBytes read(Path file) throws IOException {
        long size = Files.size(file);
        return new PdfBytes(size, size > MAX_BYTES ? "" : Files.readString(file, StandardCharsets.ISO_8859_1));
    }

    boolean has(String name) {
        return latin1.contains(name);
    }

    /** Whether a picture has enough pixels for a scan. Those of one width count together, because they may be its strips. */
    boolean mayHaveScan() {
        List<Long> widths = listNumbers("/Width");
        List<Long> heights = listNumbers("/Height");
        if (latin1.isEmpty() || widths.size() != heights.size()) {
            return true;
        }
        Map<Long, Long> pixels = new HashMap<>();
        for (int i = 0; i < widths.size(); i++) {
            pixels.merge(widths.get(i), widths.get(i) * heights.get(i), Long::sum);
        }
        return pixels.values().stream().anyMatch(sum -> sum >= MIN_SCAN_PIXELS);
    }

    /** A reference counts as a large number. */
    private List<Long> listNumbers(String key) {
        List<Long> numbers = new ArrayList<>();
        Matcher number = NUMBER.matcher(latin1);
        for (int at = latin1.indexOf(key); at >= 0; at = latin1.indexOf(key, at + 1)) {
            if (number.region(at + key.length(), latin1.length()).lookingAt()) {
                numbers.add(number.group(2) == null ? Long.parseLong(number.group(1)) : MIN_SCAN_PIXELS);
            }
        }
        return numbers;
    }
}
