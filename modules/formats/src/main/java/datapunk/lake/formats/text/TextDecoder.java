package datapunk.lake.formats.text;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.io.IOUtils;
import org.apache.james.mime4j.codec.Base64InputStream;
import org.apache.james.mime4j.codec.QuotedPrintableInputStream;

/** Decodes texts as mails, calendars and address books write them, also where they state a wrong encoding or none. */
public final class TextDecoder {
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final char REPLACEMENT = '\ufffd';
    private static final char ESCAPE = 0x1b;

    private final Optional<Charset> requested;
    private final Sink sink;
    private final String likely;

    /** A decoder for one file. It reports guesses to the sink, unless the options name an encoding. */
    public TextDecoder(ReadOptions options, Sink sink) {
        this(options.encoding(), sink, "");
    }

    private TextDecoder(Optional<Charset> requested, Sink sink, String likely) {
        this.requested = requested;
        this.sink = sink;
        this.likely = likely;
    }

    /** A decoder that uses this label for unlabelled text, such as the charset of a mail for its headers. */
    public TextDecoder preferring(String label) {
        return new TextDecoder(requested, sink, label);
    }

    /**
     * The text of these bytes. A byte order mark wins over the label. Text that is labelled as UTF-8 or ASCII, or not at
     * all, is UTF-8 if it can be; otherwise it has the requested or the preferred encoding, or else Windows-1252.
     *
     * @param label name of the declared encoding, or empty
     */
    public String decode(byte[] bytes, String label) {
        Optional<String> declared = withByteOrderMark(bytes).or(() -> labelled(bytes, label));
        if (declared.isPresent()) {
            return declared.get();
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.contains(ESCAPE + "$B")) {
            return labelled(bytes, "iso-2022-jp").orElse(text);
        }
        if (text.indexOf(REPLACEMENT) < 0) {
            return text;
        }
        if (requested.isPresent()) {
            return label.isEmpty() || isMostlyWrong(text) ? new String(bytes, requested.get()) : text;
        }
        Optional<String> preferred = labelled(bytes, likely);
        if (preferred.isPresent() || !isMostlyWrong(text)) {
            return preferred.orElse(text);
        }
        sink.assumed("Some text is not UTF-8 and declares no known encoding; assumed Windows-1252."
                + " Use --encoding to change this.");
        return new String(bytes, WINDOWS);
    }

    private static Optional<String> withByteOrderMark(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff);
        if (mark == 0xefbb && bytes.length > 2 && bytes[2] == (byte) 0xbf) {
            return Optional.of(new String(bytes, 3, bytes.length - 3, StandardCharsets.UTF_8));
        }
        return mark == 0xfeff || mark == 0xfffe
                ? Optional.of(new String(bytes, StandardCharsets.UTF_16))
                : Optional.empty();
    }

    /** The text, if the label is known and is neither UTF-8 nor ASCII, which programs also write by mistake. */
    private static Optional<String> labelled(byte[] bytes, String label) {
        if (label.isEmpty() || label.equalsIgnoreCase("utf-8")) {
            return Optional.empty();
        }
        Optional<Charset> known = Charsets.forLabel(label);
        if (known.isEmpty()) {
            return RareEncodings.decode(bytes, label);
        }
        return known.filter(c -> !c.equals(StandardCharsets.US_ASCII) && !c.equals(StandardCharsets.UTF_8))
                .map(charset -> decodeAs(bytes, charset));
    }

    private static String decodeAs(byte[] bytes, Charset charset) {
        String text = new String(bytes, charset);
        if (text.indexOf(REPLACEMENT) >= 0 && charset.name().equals("GB18030")) {
            // The GBK of Windows has a one-byte euro sign, which GB18030 lacks.
            String windows = new String(bytes, Charset.forName("x-mswin-936", charset));
            return windows.indexOf(REPLACEMENT) < 0 ? windows : text;
        }
        return text;
    }

    /** Whether a text of UTF-8 has more characters that could not be decoded than others outside of ASCII. */
    private static boolean isMostlyWrong(String text) {
        int wrong = 0;
        for (int i = 0; i < text.length(); i++) {
            wrong += text.charAt(i) == REPLACEMENT ? 1 : text.charAt(i) >= 0x80 ? -1 : 0;
        }
        return wrong > 0;
    }

    /** The same for a text that was read with one character for each byte (ISO 8859-1). */
    public String decodeLatin1(String text, String charset) {
        if (!charset.isEmpty() && Charsets.normalized(charset).endsWith("utf7")) {
            return decode(text.getBytes(StandardCharsets.ISO_8859_1), charset);
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= 0x80 || text.charAt(i) == ESCAPE) {
                return decode(text.getBytes(StandardCharsets.ISO_8859_1), charset);
            }
        }
        return text;
    }

    /**
     * Undoes a transfer encoding. What is damaged is left out.
     *
     * @param encoding {@code base64} or {@code b}, {@code quoted-printable} or {@code q}, in any case; any other one
     *     leaves the bytes as they are
     */
    public static byte[] undo(String encoding, byte[] bytes) {
        return switch (encoding.strip().toLowerCase(Locale.ROOT)) {
            case "base64", "b" -> readAll(new Base64InputStream(new ByteArrayInputStream(bytes)), bytes.length);
            case "quoted-printable", "q" ->
                readAll(new QuotedPrintableInputStream(new ByteArrayInputStream(bytes)), bytes.length);
            default -> bytes;
        };
    }

    private static byte[] readAll(InputStream encoded, int encodedLength) {
        var bytes = new ByteArrayOutputStream(encodedLength);
        try (encoded) {
            // A header can have very many short words, so the buffer is no longer than one needs.
            IOUtils.copy(encoded, bytes, Math.clamp(encodedLength, 1, IOUtils.DEFAULT_BUFFER_SIZE));
        } catch (IOException _) {
            return bytes.toByteArray();
        }
        return bytes.toByteArray();
    }
}
