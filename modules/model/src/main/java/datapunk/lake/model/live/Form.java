package datapunk.lake.model.live;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The fields of a query or of a form in a body. People write the templates of their apps by hand, so nothing is refused:
 * a {@code %} without two hex digits stands for itself, and a second {@code ?} separates like {@code &}.
 */
public final class Form {
    private static final int MOST_BYTES = 64 * 1024;
    private static final int LONGEST_NAME = 64;
    private static final Pattern BEGINNING = Pattern.compile("[&?]?[\\w.%\\[\\]-]+=");
    private static final Pattern SEPARATOR = Pattern.compile("&|\\?(?=\\w+=)");

    private Form() {}

    /** Whether a body is a form, whatever media type it is said to have. */
    public static boolean isForm(byte[] body) {
        return body.length > 0
                && body.length <= MOST_BYTES
                && body[0] != '{'
                && BEGINNING
                        .matcher(new String(body, 0, Math.min(body.length, LONGEST_NAME), StandardCharsets.ISO_8859_1))
                        .lookingAt();
    }

    /** The fields in their order, in a new map. Different values of one name are joined by semicolons. */
    public static Map<String, String> fields(String text) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String field : SEPARATOR.split(text.strip(), -1)) {
            int equals = field.indexOf('=');
            if (!field.isEmpty()) {
                fields.merge(
                        decode(equals < 0 ? field : field.substring(0, equals)),
                        equals < 0 ? "" : decode(field.substring(equals + 1)),
                        (first, next) -> first.equals(next) ? first : first + ";" + next);
            }
        }
        return fields;
    }

    /** A name or value without its escapes. NUL, which PostgreSQL does not know, becomes U+FFFD. */
    public static String decode(String text) {
        byte[] escaped = text.getBytes(StandardCharsets.UTF_8);
        var plain = new ByteArrayOutputStream(escaped.length);
        for (int i = 0; i < escaped.length; i++) {
            if (escaped[i] == '%'
                    && i + 2 < escaped.length
                    && HexFormat.isHexDigit(escaped[i + 1])
                    && HexFormat.isHexDigit(escaped[i + 2])) {
                plain.write(16 * HexFormat.fromHexDigit(escaped[i + 1]) + HexFormat.fromHexDigit(escaped[i + 2]));
                i += 2;
            } else {
                plain.write(escaped[i] == '+' ? ' ' : escaped[i]);
            }
        }
        return plain.toString(StandardCharsets.UTF_8).replace('\0', '\uFFFD');
    }
}
