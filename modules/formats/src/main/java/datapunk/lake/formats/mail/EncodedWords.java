package datapunk.lake.formats.mail;

import datapunk.lake.formats.text.TextDecoder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Decodes the texts in headers of mails: {@code =?UTF-8?Q?Gr=C3=BC=C3=9Fe?=} (RFC 2047), and the bytes that are not of
 * ASCII. A character may be divided between two such words.
 */
final class EncodedWords {
    private final StringBuilder text = new StringBuilder();
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private String charset = "";

    private final TextDecoder decoder;

    private EncodedWords(TextDecoder decoder) {
        this.decoder = decoder;
    }

    /** The text of a header. @param header one character for each byte (ISO 8859-1) */
    static String decode(String header, TextDecoder decoder) {
        return header.indexOf("=?") < 0
                ? decoder.decodeLatin1(header, "")
                : new EncodedWords(decoder).decodeWords(header);
    }

    private String decodeWords(String header) {
        int plain = 0;
        for (int word = header.indexOf("=?"); word >= 0; ) {
            int encoding = header.indexOf('?', word + 2) + 1;
            boolean valid = encoding > 0 && encoding + 1 < header.length() && header.charAt(encoding + 1) == '?';
            int end = valid ? header.indexOf("?=", encoding + 2) : -1;
            if (end < 0) {
                // If this word has no end, no later one has.
                word = valid ? -1 : header.indexOf("=?", word + 2);
                continue;
            }
            String between = header.substring(plain, word);
            if (plain == 0 || !between.isBlank()) {
                flush();
                text.append(decoder.decodeLatin1(between, ""));
            }
            add(header.substring(word + 2, encoding - 1), header.substring(encoding, end));
            plain = end + 2;
            word = header.indexOf("=?", plain);
        }
        flush();
        return text.append(decoder.decodeLatin1(header.substring(plain), "")).toString();
    }

    /** @param encoded the letter of the encoding, a question mark and the text */
    private void add(String stated, String encoded) {
        int language = stated.indexOf('*');
        String named = language < 0 ? stated : stated.substring(0, language);
        // Words of encodings with shift states are complete in themselves.
        if (!named.equalsIgnoreCase(charset) || named.endsWith("-7") || named.endsWith("-16")) {
            flush();
            charset = named;
        }
        String letter = encoded.substring(0, 1);
        String word = letter.equalsIgnoreCase("q") ? encoded.replace("_", "=20") : encoded;
        pending.writeBytes(TextDecoder.undo(letter, word.substring(2).getBytes(StandardCharsets.ISO_8859_1)));
    }

    private void flush() {
        text.append(decoder.decode(pending.toByteArray(), charset));
        pending.reset();
    }
}
