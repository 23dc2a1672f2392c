package datapunk.lake.formats.mail;

import datapunk.lake.formats.booking.PassReader;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.text.HtmlText;
import datapunk.lake.formats.text.TextDecoder;
import datapunk.lake.model.hash.Sha256;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** One part of a message that is no container: a text, of which the beginning is kept, or a file, which is only measured. */
final class MailPart {
    private final Headers headers;
    private final String type;
    private final int alternatives;
    private final int most;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final boolean isBase64;
    private final Sha256 sha256 = new Sha256();
    private int passRoom;
    private boolean isPassCut;
    private long size;
    private int padding;
    private long start = -1;
    private long end = -1;

    /**
     * @param type its media type
     * @param most bytes of it that are kept, if it is a part of what a person reads; -1 for a file
     * @param alternatives number of the container of which only one part is to be shown, or 0
     */
    MailPart(Headers headers, String type, int most, int alternatives) {
        this.headers = headers;
        this.type = type;
        this.most = most;
        this.alternatives = alternatives;
        this.isBase64 = headers.value("Content-Transfer-Encoding").equals("base64");
    }

    /** Keeps up to so many bytes of a file if it is a Wallet pass, or a bundle of them. */
    void keepIfPass(int room) {
        boolean isPass = !isText()
                && (type.contains("pkpass")
                        || (!type.startsWith("image/")
                                && fileName().toLowerCase(Locale.ROOT).matches(".*\\.pkpass(es)?")));
        passRoom = isPass ? Math.max(room, 1) : 0;
    }

    /** If it is a Wallet pass, returns what decodes its bytes, or throws if they were too many to keep. */
    Optional<Supplier<byte[]>> findPass() {
        return passRoom == 0 ? Optional.empty() : Optional.of(this::decodePass);
    }

    private byte[] decodePass() {
        LimitException.require(!isPassCut, PassReader.LIMIT);
        return TextDecoder.undo(headers.value("Content-Transfer-Encoding"), kept.toByteArray());
    }

    /** Returns its HTML if that may have schema.org markup. */
    Optional<String> findMarkup() {
        boolean isPossible = isText()
                && isHtml()
                && MarkupHints.existIn(
                        kept.toString(StandardCharsets.ISO_8859_1), headers.value("Content-Transfer-Encoding"));
        return isPossible ? Optional.of(headers.decode(kept.toByteArray())) : Optional.empty();
    }

    /** Adds the line here. */
    void add(MailLines lines) {
        int length = lines.to() - lines.from();
        start = start < 0 ? lines.position() : start;
        end = lines.position() + length;
        isPassCut |= passRoom > 0 && kept.size() + length > passRoom;
        if (kept.size() < most || (passRoom > 0 && !isPassCut)) {
            kept.write(lines.bytes(), lines.from(), length);
            if (lines.isLineEnded()) {
                kept.write('\n');
            }
        }
        hashLine(lines);
        size += length;
        if (isBase64 && length > 0) {
            byte[] bytes = lines.bytes();
            padding += bytes[lines.to() - 1] == '=' ? 1 : 0;
            padding += length > 1 && bytes[lines.to() - 2] == '=' ? 1 : 0;
        } else if (lines.isLineEnded()) {
            size++;
        }
    }

    /** Leaves out what mailboxes change: line breaks, and the quotation marks that they put before "From". */
    private void hashLine(MailLines lines) {
        byte[] bytes = lines.bytes();
        int from = lines.from();
        int to = lines.to();
        while (from < to && bytes[from] == '>') {
            from++;
        }
        while (to > from && (bytes[to - 1] == ' ' || bytes[to - 1] == '\r')) {
            to--;
        }
        sha256.add(bytes, from, to - from);
    }

    /** Returns the hash of all its lines as they are encoded. Call it only once. */
    byte[] finishHash() {
        return sha256.bytes();
    }

    /** Its media type in lower case, such as {@code text/plain}. */
    String type() {
        return type;
    }

    /** Whether a person reads it as a part of the message. */
    boolean isText() {
        return most >= 0;
    }

    /** Whether it is written as letters and digits without blanks, so that no mail can stand in it. */
    boolean isBase64() {
        return isBase64;
    }

    /** Whether the line that was just added is its first, and has the signature of a {@code winmail.dat} in base64. */
    boolean isAtWrapperStart(MailLines lines) {
        return isBase64 && size == lines.to() - lines.from() && size > 0 && !isText() && lines.startsWith("eJ8+I");
    }

    /** Whether it is HTML. */
    boolean isHtml() {
        return type.equals("text/html");
    }

    /** Number of the container of which only one part is to be shown, or 0. */
    int alternatives() {
        return alternatives;
    }

    /** Its headers. */
    Headers headers() {
        return headers;
    }

    /** Its name as a file, or empty. */
    String fileName() {
        return headers.fileName();
    }

    /** Its size in bytes; that of a file in base64 is exact, others are as long as they are written. */
    long size() {
        return isBase64 ? size * 3 / 4 - Math.min(padding, 2) : size;
    }

    /** Byte offset of its encoded content, or -1 if it has none. */
    long start() {
        return start;
    }

    /** Byte offset after its encoded content, without the last line break. */
    long end() {
        return end;
    }

    /** Number of bytes that are kept. */
    int kept() {
        return kept.size();
    }

    /** What a person reads of it. @param most length from which on the rest may be left out, in characters */
    String text(int most, ItemBudget budget) {
        String text = headers.decode(kept.toByteArray());
        return isHtml() ? HtmlText.of(text, most, budget) : text.strip();
    }
}
