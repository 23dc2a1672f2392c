package datapunk.lake.formats.mail;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Goes through mails line by line, where they lie in a buffer. A line of a mailbox that begins the next message
 * ({@code From }, an address and a date, after an empty line) ends this one. A very long line comes in pieces.
 */
final class MailLines {
    private static final int BUFFER = 1 << 18;
    /** Enough for most single emails. */
    private static final int FIRST_BUFFER = 1 << 14;
    /** Longest piece of a line. */
    static final int LONGEST = 1 << 16;

    private static final int CR = '\r';

    private final InputStream in;
    private final boolean isMailbox;
    private byte[] buffer = new byte[FIRST_BUFFER];
    private boolean isExhausted;
    private int next;
    private int filled;
    private long offset;

    private int from;
    private int to;
    private boolean lineStart = true;
    private boolean lineEnded = true;
    private boolean afterEmptyLine = true;
    private boolean followsEmptyLine;
    private boolean atSeparator;
    /** Whether this line is still to be read, as the first one of the next message. */
    private boolean again;

    private boolean begun;
    private long linesStartingFrom;

    /** @param isMailbox whether there may be several messages, each after a separator */
    MailLines(InputStream in, boolean isMailbox) {
        this(in, isMailbox, 0);
    }

    /** Lines that begin at this byte offset of the content. */
    MailLines(InputStream in, boolean isMailbox, long offset) {
        this.offset = offset;
        this.in = in;
        this.isMailbox = isMailbox;
    }

    /** Lines that include a byte order mark at the start, if there is one. */
    static MailLines verbatim(InputStream in) {
        var lines = new MailLines(in, false);
        lines.begun = true;
        return lines;
    }

    /** Goes to the next line of this message. @return false when the message has ended */
    boolean next() throws IOException {
        if (again && !atSeparator) {
            again = false;
            return true;
        }
        return !atSeparator && advance() && !atSeparator;
    }

    /** Whether the headers of a whole mail begin with this line, although no separator stands before them. */
    boolean beginsMail() {
        return lineStart
                && followsEmptyLine
                && MailStart.isHeader(latin1(MailStart.LONGEST_NAME))
                && MailStart.isSentMail(latin1(measureParagraph()));
    }

    /** Returns how many bytes there are from this line to the next empty one, but at most {@link #LONGEST}. */
    private int measureParagraph() {
        int end = Math.min(filled, from + LONGEST);
        int at = from + 1;
        while (at < end && (buffer[at - 1] != '\n' || (buffer[at] != '\n' && buffer[at] != CR))) {
            at++;
        }
        return at - from;
    }

    private String latin1(int most) {
        return new String(buffer, from, Math.min(filled - from, most), StandardCharsets.ISO_8859_1);
    }

    /** Ends this message before this line, with which the next one begins. */
    void divide() {
        atSeparator = true;
        again = true;
    }

    /** Skips the rest of this message and goes to the separator of the next one. @return false at the end */
    boolean nextMessage() throws IOException {
        while (next()) {}
        boolean found = atSeparator;
        atSeparator = false;
        return found;
    }

    private boolean advance() throws IOException {
        if (filled - next < LONGEST && !isExhausted) {
            fill();
        }
        if (next == filled) {
            return false;
        }
        lineStart = lineEnded;
        from = next;
        int end = Math.min(filled, from + LONGEST);
        int at = from;
        while (at < end && buffer[at] != '\n') {
            at++;
        }
        lineEnded = at < end;
        next = lineEnded ? at + 1 : at;
        to = lineEnded && at > from && buffer[at - 1] == CR ? at - 1 : at;
        if (lineStart && startsWith("From ")) {
            linesStartingFrom++;
            atSeparator = isMailbox && afterEmptyLine && MailDate.isSeparator(text());
        }
        followsEmptyLine = afterEmptyLine;
        afterEmptyLine = lineStart && to == from;
        return true;
    }

    /** Moves what is left to the front and reads until the longest piece is there, or everything. */
    private void fill() throws IOException {
        System.arraycopy(buffer, next, buffer, 0, filled - next);
        offset += next;
        filled -= next;
        next = 0;
        while (!isExhausted && filled < LONGEST) {
            if (filled == buffer.length) {
                buffer = Arrays.copyOf(buffer, BUFFER);
            }
            int n = in.read(buffer, filled, buffer.length - filled);
            isExhausted = n < 0;
            filled += Math.max(n, 0);
        }
        boolean mark = offset == 0 && filled > 2 && buffer[0] == (byte) 0xef && buffer[1] == (byte) 0xbb;
        next = mark && !begun ? 3 : 0;
        begun = true;
    }

    /** The array in which this line lies, from {@link #from} to {@link #to}. */
    byte[] bytes() {
        return buffer;
    }

    /** Index of its first byte. */
    int from() {
        return from;
    }

    /** Index after its last byte, without the end of the line. */
    int to() {
        return to;
    }

    /** Whether this is the beginning of a line, and not another piece of a long one. */
    boolean isLineStart() {
        return lineStart;
    }

    /** Whether the end of this line was found; if not, it goes on or the content was cut. */
    boolean isLineEnded() {
        return lineEnded;
    }

    /** Whether the line begins with this text of ASCII. */
    boolean startsWith(String start) {
        if (to - from < start.length()) {
            return false;
        }
        for (int i = 0; i < start.length(); i++) {
            if (buffer[from + i] != start.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** The line with one character for each byte (ISO 8859-1). */
    String text() {
        return new String(buffer, from, to - from, StandardCharsets.ISO_8859_1);
    }

    /** Byte offset of this line in the content. */
    long position() {
        return offset + from;
    }

    /** Byte offset after what has been read of this message. */
    long end() {
        return atSeparator ? position() : offset + next;
    }

    /** Lines so far that begin with {@code From }, whether they separate messages or not. */
    long linesStartingFrom() {
        return linesStartingFrom;
    }
}
