package datapunk.lake.media.document;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /** About half of a page at 72 dots per inch. */
    private static final long MIN_SCAN_PIXELS = 200_000;

    /** A number, or a reference to one such as {@code 12 0 R}. */
    private static final Pattern NUMBER = Pattern.compile("\\s++(\\d{1,6})(\\s++\\d++\\s++R)?");

    static PdfBytes read(Path file) throws IOException {
        long size = Files.size(file);
        return new PdfBytes(size, size > MAX_BYTES ? "" : Files.readString(file, StandardCharsets.ISO_8859_1));
    }

    boolean has(String name) {
        return latin1.contains(name);
    }

    /** Whether its pictures could have enough pixels for a scan, which may be stored in strips or tiles. */
    boolean mayHaveScan() {
        return latin1.isEmpty() || sum("/Width") * (double) sum("/Height") >= MIN_SCAN_PIXELS;
    }

    private long sum(String key) {
        long sum = 0;
        Matcher number = NUMBER.matcher(latin1);
        for (int at = latin1.indexOf(key); at >= 0; at = latin1.indexOf(key, at + 1)) {
            if (number.region(at + key.length(), latin1.length()).lookingAt()) {
                sum += number.group(2) == null ? Integer.parseInt(number.group(1)) : MIN_SCAN_PIXELS;
            }
        }
        return sum;
    }
}
