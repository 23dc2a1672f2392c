package datapunk.lake.formats.evernote;

import datapunk.lake.formats.text.TextDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jsoup.parser.Parser;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tags and texts of an ENEX file in constant memory. It skips the DOCTYPE, so no DTD is loaded and no entity
 * is defined. Unlike an XML parser, it goes on after markup that is not well-formed, which Evernote has often exported.
 */
final class EnexScanner {
    private static final int END = -1;
    private static final int MAX_TAG = 256;
    private static final int MAX_VALUE = 1 << 16;
    private static final int BUFFER = 1 << 16;
    private static final String CDATA = "<![CDATA[";

    /** The end of an element and the tag after it, as only the file's own structure has them. ENML has no such elements. */
    private static final Pattern BOUNDARY = Pattern.compile("</[\\w-]++>\\s*+<(?:/?(?:note|en-export|resource|task"
            + "|(?:note|resource)-attributes)|content|created|updated|tag|application-data|alternate-data)[ />]");

    private static final int MAX_BOUNDARY = 256;
    private static final int[] BASE64 = new int[256];

    static {
        Arrays.fill(BASE64, -1);
        String digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
        for (int i = 0; i < digits.length(); i++) {
            BASE64[digits.charAt(i)] = i;
        }
    }

    private final InputStream in;
    private final TextDecoder decoder;
    private final byte[] buffer = new byte[BUFFER];
    private final byte[] decoded = new byte[2 * BUFFER];
    private int at;
    private int limit;
    private long consumed;
    private boolean isCut;
    private boolean hasUnclosedSection;
    private String endTag = "</note>";

    /**
     * A tag.
     *
     * @param name starts with a slash in an end tag
     * @param attributes as they are written
     * @param isEmpty whether it closes itself
     */
    record Tag(String name, String attributes, boolean isEmpty, long position) {
        boolean is(String wanted) {
            return name.equals(wanted);
        }
    }

    EnexScanner(InputStream in, TextDecoder decoder) {
        this.in = in;
        this.decoder = decoder;
    }

    long getOffset() {
        return consumed + at;
    }

    /** Returns the next tag, or null at the end. Text before it is skipped. */
    @Nullable
    Tag nextTag() throws IOException {
        while (peek() != END) {
            if (buffer[at] != '<') {
                at++;
            } else if (take("<!--")) {
                skipPast("-->");
            } else if (take(CDATA)) {
                skipPast("]]>");
            } else if (isAtTag()) {
                return readTag();
            } else {
                at++;
            }
        }
        return null;
    }

    private @Nullable Tag readTag() throws IOException {
        long position = getOffset();
        var written = new StringBuilder();
        for (at++; peek() != '>' && peek() != '<'; at++) {
            if (peek() == END) {
                return null;
            }
            if (written.length() < MAX_TAG) {
                written.append(buffer[at] <= ' ' ? ' ' : (char) buffer[at]);
            }
        }
        take(">");
        boolean isEmpty = written.charAt(written.length() - 1) == '/';
        String[] parts =
                written.substring(0, written.length() - (isEmpty ? 1 : 0)).split(" ", 2);
        endTag = "</" + parts[0] + ">";
        return new Tag(parts[0], parts.length > 1 ? parts[1] : "", isEmpty, position);
    }

    /** Reads the text of an element up to the next tag. */
    String readValue(Tag element) throws IOException {
        return element.isEmpty() ? "" : readText("", MAX_VALUE).strip();
    }

    /** Reads the markup in an element, whether it is in CDATA, escaped, or written as child elements. */
    String readMarkup(Tag element, int maxBytes) throws IOException {
        return element.isEmpty() ? "" : readText("</" + element.name(), maxBytes);
    }

    /** Whether the last text was longer than allowed. */
    boolean isCut() {
        return isCut;
    }

    /** Whether any CDATA or comment so far lacked its end. */
    boolean hasUnclosedSection() {
        return hasUnclosedSection;
    }

    /** Whether the element or the note around an open CDATA or comment ends here. That would swallow the next notes. */
    private boolean isAtEndOfUnclosed() throws IOException {
        if (!isAt(endTag) && !isAt("</note>")) {
            return false;
        }
        fill(MAX_BOUNDARY);
        String ahead = new String(buffer, at, Math.min(limit - at, MAX_BOUNDARY), StandardCharsets.ISO_8859_1);
        boolean isEnd = BOUNDARY.matcher(ahead).lookingAt();
        hasUnclosedSection |= isEnd;
        return isEnd;
    }

    /** Reads up to an end tag, or up to any tag if that is empty. */
    private String readText(String stopTag, int maxBytes) throws IOException {
        var text = new StringBuilder();
        var part = new ByteArrayOutputStream();
        boolean isInCdata = false;
        long stop = getOffset() + maxBytes;
        isCut = false;
        while (peek() != END) {
            byte next = buffer[at];
            if (isInCdata ? next == ']' && take("]]>") : next == '<' && take(CDATA)) {
                text.append(decode(part, isInCdata));
                isInCdata = !isInCdata;
            } else if (next == '<'
                    && (isInCdata
                            ? isAtEndOfUnclosed()
                            : stopTag.isEmpty() ? isAtTag() : isAt(stopTag) || isAt("</note>"))) {
                break;
            } else {
                int from = at++;
                while (at < limit && buffer[at] != '<' && buffer[at] != ']') {
                    at++;
                }
                isCut = getOffset() > stop;
                part.write(buffer, from, isCut ? Math.clamp(stop - consumed - from, 0, at - from) : at - from);
            }
        }
        return text.append(decode(part, isInCdata)).toString();
    }

    /** Empties a part. Entities in child elements are left to the parser of that markup. */
    private String decode(ByteArrayOutputStream part, boolean isCdata) {
        String text = decoder.decode(part.toByteArray(), "");
        part.reset();
        return isCdata || text.contains("</") || text.indexOf('&') < 0 ? text : Parser.unescapeEntities(text, true);
    }

    /**
     * Decodes Base64 up to the next tag.
     *
     * @return whether all characters were valid
     */
    boolean copyBase64(OutputStream out) throws IOException {
        boolean isValid = true;
        int bits = 0;
        int count = 0;
        int length = 0;
        while (peek() != END && (buffer[at] != '<' || isAt(CDATA))) {
            for (; at < limit; at++) {
                int digit = BASE64[buffer[at] & 0xff];
                if (digit >= 0) {
                    bits = (bits << 6) | digit;
                    count += 6;
                    if (count >= Byte.SIZE) {
                        count -= Byte.SIZE;
                        decoded[length++] = (byte) (bits >> count);
                    }
                } else if (buffer[at] != '\n' && buffer[at] != '\r') {
                    break;
                }
            }
            // Writing to disk checks the free space, which is too slow for each line.
            if (length >= BUFFER) {
                out.write(decoded, 0, length);
                length = 0;
            }
            isValid &= at == limit || skipFiller();
        }
        out.write(decoded, 0, length);
        return isValid;
    }

    /** Skips what is no digit of Base64, unless it is a tag. Returns whether it may be there. */
    private boolean skipFiller() throws IOException {
        if (take(CDATA)
                || take("]]>")
                || take("&#13;")
                || take("&#10;")
                || take("&#xD;")
                || take("&#xA;")
                || isAt("<")) {
            return true;
        }
        int skipped = buffer[at++] & 0xff;
        return skipped == '=' || Character.isWhitespace(skipped);
    }

    private boolean isAtTag() throws IOException {
        return fill(2) && (buffer[at + 1] == '/' || Character.isLetter(buffer[at + 1]));
    }

    private void skipPast(String end) throws IOException {
        while (peek() != END && !take(end) && !isAtEndOfUnclosed()) {
            at++;
        }
    }

    private boolean take(String text) throws IOException {
        boolean isFound = isAt(text);
        at += isFound ? text.length() : 0;
        return isFound;
    }

    private boolean isAt(String text) throws IOException {
        for (int i = 0; i < text.length(); i++) {
            if (!fill(i + 1) || buffer[at + i] != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private int peek() throws IOException {
        return fill(1) ? buffer[at] & 0xff : END;
    }

    /** Makes so many bytes available, unless the file ends before. */
    private boolean fill(int wanted) throws IOException {
        while (limit - at < wanted) {
            System.arraycopy(buffer, at, buffer, 0, limit - at);
            consumed += at;
            limit -= at;
            at = 0;
            int count = in.read(buffer, limit, BUFFER - limit);
            if (count < 0) {
                return false;
            }
            limit += count;
        }
        return true;
    }
}
