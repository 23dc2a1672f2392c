package datapunk.lake.formats.vobject;

import datapunk.lake.formats.text.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Takes the lines of calendars and address books apart, in the form of any version. */
final class PropertyParser {
    /** What vCard 2.1 writes without {@code ENCODING=} before it. */
    private static final Set<String> ENCODINGS = Set.of("QUOTED-PRINTABLE", "BASE64", "8BIT", "7BIT");

    private final TextDecoder decoder;

    PropertyParser(TextDecoder decoder) {
        this.decoder = decoder;
    }

    /**
     * A property.
     *
     * @param line without folds, one character for each byte
     * @param length number of bytes of the whole line, which may have been cut
     */
    Property parse(String line, long length, long position) {
        int colon = colon(line);
        int semicolon = line.indexOf(';');
        int nameEnd = semicolon >= 0 && semicolon < colon ? semicolon : colon;
        int dot = line.lastIndexOf('.', nameEnd);
        Map<String, String> parameters = nameEnd == colon ? Map.of() : parameters(line.substring(nameEnd + 1, colon));
        String value = line.substring(Math.min(colon + 1, line.length()));
        String charset = parameters.getOrDefault("CHARSET", "");
        boolean quoted = parameters.getOrDefault("ENCODING", "").equalsIgnoreCase("QUOTED-PRINTABLE");
        return new Property(
                dot < 0 ? "" : line.substring(0, dot).strip(),
                line.substring(dot + 1, nameEnd).strip().toUpperCase(Locale.ROOT),
                parameters,
                quoted
                        ? decoder.decode(TextDecoder.undo("q", value.getBytes(StandardCharsets.ISO_8859_1)), charset)
                        : decoder.decodeLatin1(value, charset),
                Math.max(0, length - colon - 1),
                position);
    }

    /** Index of the colon before the value: the first one outside of quotation marks, if they are closed. */
    private static int colon(String line) {
        boolean quoted = false;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            quoted ^= c == '"';
            if (c == ':' && !quoted) {
                return i;
            }
        }
        int first = line.indexOf(':');
        return first < 0 ? line.length() : first;
    }

    private Map<String, String> parameters(String text) {
        var values = new LinkedHashMap<String, StringJoiner>();
        boolean quoted = false;
        int from = 0;
        for (int i = 0; i <= text.length(); i++) {
            quoted ^= i < text.length() && text.charAt(i) == '"';
            if (i == text.length() || text.charAt(i) == ';' && !quoted) {
                parameter(text.substring(from, i), values);
                from = i + 1;
            }
        }
        var parameters = new LinkedHashMap<String, String>();
        values.forEach((name, joined) -> parameters.put(name, joined.toString()));
        return parameters;
    }

    private void parameter(String text, Map<String, StringJoiner> values) {
        int equals = text.indexOf('=');
        String value = value(text.substring(equals + 1));
        if (value.isEmpty()) {
            return;
        }
        boolean encoding = ENCODINGS.contains(value.toUpperCase(Locale.ROOT));
        String name = equals > 0
                ? text.substring(0, equals).strip().toUpperCase(Locale.ROOT)
                : encoding ? "ENCODING" : "TYPE";
        values.computeIfAbsent(name, _ -> new StringJoiner(",")).add(value);
    }

    /** The value of a parameter, in which {@code ^n} and the like stand for what it must not contain (RFC 6868). */
    private String value(String text) {
        String value = decoder.decodeLatin1(text.replace("\"", "").strip(), "");
        return value.indexOf('^') < 0
                ? value
                : value.replace("^n", "\n").replace("^'", "\"").replace("^^", "^");
    }
}
