package datapunk.lake.formats.mail;

import datapunk.lake.formats.text.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

/**
 * The parameters of a header such as {@code Content-Disposition}. Values may be split and percent-encoded (RFC 2231),
 * contain encoded words (RFC 2047) or contain raw bytes. Unlike the parser of Mime4j, this keeps every byte until the
 * charset is known.
 */
final class HeaderParameters {
    private final Map<String, String> values = new HashMap<>();

    /** A value with one character for each byte, and the charset that it declares, or an empty one. */
    private record Value(String bytes, String charset) {}

    /** Parses a header value that has one character for each byte. */
    HeaderParameters(String header) {
        int at = header.indexOf(';');
        while (at >= 0) {
            int equals = header.indexOf('=', at);
            if (equals < 0) {
                return;
            }
            String name = header.substring(header.lastIndexOf(';', equals) + 1, equals);
            at = add(name.strip().toLowerCase(Locale.ROOT), header, equals + 1);
        }
    }

    /** Adds the value that starts here, and returns the index of the separator after it, or -1. */
    private int add(String name, String header, int from) {
        int at = from;
        while (at < header.length() && header.charAt(at) <= ' ') {
            at++;
        }
        if (!header.startsWith("\"", at)) {
            int end = header.indexOf(';', at);
            values.putIfAbsent(
                    name, header.substring(at, end < 0 ? header.length() : end).strip());
            return end;
        }
        var value = new StringBuilder();
        at++;
        while (at < header.length() && header.charAt(at) != '"') {
            // Windows programs leave the backslashes of paths unescaped.
            if (header.startsWith("\\\"", at) || header.startsWith("\\\\", at)) {
                at++;
            }
            value.append(header.charAt(at++));
        }
        values.putIfAbsent(name, value.toString());
        return header.indexOf(';', at);
    }

    /** A value that is a token, such as a charset or a boundary, without a trailing comment; empty if there is none. */
    String raw(String name) {
        String value = find(name).bytes();
        int comment = value.indexOf('(');
        return comment > 0 && name.equals("charset")
                ? value.substring(0, comment).strip()
                : value;
    }

    /** A value as text; empty if there is none. */
    String text(String name, TextDecoder decoder) {
        Value value = find(name);
        String text = value.charset().isEmpty() || value.bytes().startsWith("=?")
                ? EncodedWords.decode(value.bytes(), decoder)
                : decoder.decode(value.bytes().getBytes(StandardCharsets.ISO_8859_1), value.charset());
        return text.strip();
    }

    /** The extended form wins, since senders add the plain one only for old programs. */
    private Value find(String name) {
        String whole = values.get(name + "*");
        if (whole != null) {
            return extended(whole);
        }
        var bytes = new StringBuilder();
        String charset = "";
        int first = values.containsKey(name + "*0") || values.containsKey(name + "*0*") ? 0 : 1;
        for (int i = first; ; i++) {
            String encoded = values.get(name + "*" + i + "*");
            String plain = values.get(name + "*" + i);
            if (encoded != null && i == first) {
                Value start = extended(encoded);
                charset = start.charset();
                bytes.append(start.bytes());
            } else if (encoded != null) {
                bytes.append(percentDecoded(encoded));
            } else if (plain != null) {
                bytes.append(plain);
            } else {
                return new Value(i == first ? values.getOrDefault(name, "") : bytes.toString(), charset);
            }
        }
    }

    /** Reads {@code charset'language'text}. */
    private static Value extended(String value) {
        String[] parts = value.split("'", 3);
        return parts.length == 3 ? new Value(percentDecoded(parts[2]), parts[0]) : new Value(percentDecoded(value), "");
    }

    private static String percentDecoded(String text) {
        var bytes = new StringBuilder(text.length());
        int at = 0;
        while (at < text.length()) {
            boolean escape = text.charAt(at) == '%'
                    && at + 2 < text.length()
                    && HexFormat.isHexDigit(text.charAt(at + 1))
                    && HexFormat.isHexDigit(text.charAt(at + 2));
            bytes.append(escape ? (char) HexFormat.fromHexDigits(text, at + 1, at + 3) : text.charAt(at));
            at += escape ? 3 : 1;
        }
        return bytes.toString();
    }
}
