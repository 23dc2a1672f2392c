package datapunk.lake.formats.documents;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.Utf16ToUtf8InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises UTF-16 without a byte order mark, in any script.
 *
 * <p>Such a text has zero bytes, at least in its spaces and line ends, and decodes to nothing but printable characters.
 * Both byte orders may pass that test: {@code 48 00 69 00} is "Hi", or two Chinese characters. The one with more ASCII wins.
 */
public final class UnmarkedUtf16 {
    private static final int EXAMINED_BYTES = 4096;
    private static final Pattern ASCII_WORDS = Pattern.compile("[a-zA-Z]{3}[ ,;\\t][a-zA-Z]{3}");

    private UnmarkedUtf16() {}

    /** Returns the encoding of a file that begins so; empty if it has a mark or is something else. */
    public static Optional<Charset> detect(ContentHead head) {
        String start = head.latin1(EXAMINED_BYTES);
        if (start.indexOf(0) < 0 || Utf16ToUtf8InputStream.isUtf16(head.byteAt(0), head.byteAt(1))) {
            return Optional.empty();
        }
        byte[] bytes = start.getBytes(StandardCharsets.ISO_8859_1);
        if (hasSingleBytes(new String(bytes, StandardCharsets.UTF_8))) {
            return Optional.empty();
        }
        return Stream.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)
                .filter(charset -> countAscii(new String(bytes, charset)) > 0)
                .max(Comparator.comparingLong(charset -> countAscii(new String(bytes, charset))));
    }

    /** Almost any pair of bytes is a Chinese or Korean character, so other text with a stray zero must be ruled out. */
    private static boolean hasSingleBytes(String utf8) {
        boolean isValid = utf8.lastIndexOf('\ufffd', utf8.length() - 2) < 0;
        return ASCII_WORDS.matcher(utf8).find() || (isValid && utf8.chars().anyMatch(c -> c > 127 && c != '\ufffd'));
    }

    /** Returns 0 if the text has a character that is not printable. The last may be cut, or a terminating zero. */
    private static long countAscii(String decoded) {
        String text = decoded.isEmpty() ? "" : decoded.substring(0, decoded.offsetByCodePoints(decoded.length(), -1));
        long ascii = text.chars().filter(c -> c < 128).count();
        boolean hasWords = 2 * ascii > text.length() || text.chars().anyMatch(c -> c == ' ' || c == '\n');
        return hasWords && text.codePoints().allMatch(UnmarkedUtf16::isPrintable) ? ascii : 0;
    }

    private static boolean isPrintable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL -> Character.isWhitespace(c);
            case Character.UNASSIGNED, Character.PRIVATE_USE, Character.SURROGATE -> false;
            default -> c != '\ufffd';
        };
    }
}
