package datapunk.lake.formats.mail;

import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The headers of a message or of a part of it, in their order. */
final class Headers {
    /** Most characters of all headers together; usual ones have a few thousand. */
    private static final int MOST = 1 << 20;

    /**
     * One header.
     *
     * @param name as it is written
     * @param value without folds, one character for each byte (ISO 8859-1)
     */
    record Header(String name, String value) {}

    private final List<Header> all = new ArrayList<>();
    private TextDecoder decoder;

    private Headers(TextDecoder decoder) {
        this.decoder = decoder;
    }

    /** Reads the headers here, up to the empty line after them. Lines that are none are left out. */
    static Headers read(MailLines lines, TextDecoder decoder) throws IOException {
        var headers = new Headers(decoder);
        var current = new StringBuilder();
        int size = 0;
        while (lines.next() && lines.from() < lines.to()) {
            byte first = lines.bytes()[lines.from()];
            boolean continues = !lines.isLineStart() || first == ' ' || first == '\t';
            if (!continues) {
                headers.add(current);
            }
            size += lines.to() - lines.from();
            if (size < MOST) {
                current.append(lines.text());
            }
        }
        headers.add(current);
        return headers;
    }

    /** Reads bytes that are not UTF-8 in the charset of the message's text, as the sending program most likely meant. */
    void prefer(String charset) {
        decoder = decoder.preferring(charset);
    }

    /** The text of one of these headers. */
    String text(Header header) {
        return EncodedWords.decode(header.value(), decoder).strip();
    }

    /** The people in one of these headers. */
    List<String> people(Header header) {
        return Addresses.parse(header.value(), decoder);
    }

    private void add(StringBuilder line) {
        int colon = line.indexOf(":");
        if (colon > 0) {
            String name = line.substring(0, colon).strip();
            if (name.indexOf(' ') < 0) {
                String value = line.substring(colon + 1).replace('\r', ' ').replace('\n', ' ');
                all.add(new Header(name, value.strip()));
            }
        }
        line.setLength(0);
    }

    /** All of them. */
    List<Header> all() {
        return all;
    }

    /** The first one with this name, in any case, with one character for each byte, or empty. */
    String first(String name) {
        for (Header header : all) {
            if (header.name().equalsIgnoreCase(name)) {
                return header.value();
            }
        }
        return "";
    }

    /** The text of the first one with this name, in any case, or empty. */
    String text(String name) {
        return EncodedWords.decode(first(name), decoder).strip();
    }

    /** The first value of a header such as {@code Content-Type}, in lower case, without its parameters. */
    String value(String name) {
        String value = first(name);
        int end = value.indexOf(';');
        return (end < 0 ? value : value.substring(0, end)).strip().toLowerCase(Locale.ROOT);
    }

    /** A parameter of such a header with one character for each byte, or empty. @param parameter in lower case */
    String parameter(String name, String parameter) {
        return new HeaderParameters(first(name)).raw(parameter);
    }

    /** The name of a file that its headers give it, or empty. */
    String fileName() {
        String name = new HeaderParameters(first("Content-Disposition")).text("filename", decoder);
        return name.isEmpty() ? new HeaderParameters(first("Content-Type")).text("name", decoder) : name;
    }

    /** The charset of a text, or empty. */
    String charset() {
        return parameter("Content-Type", "charset");
    }

    /** Decodes what these headers belong to. */
    String decode(byte[] body) {
        return decoder.decode(TextDecoder.undo(value("Content-Transfer-Encoding"), body), charset());
    }
}
