package datapunk.lake.formats.mail;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.SilentSink;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The structure of one email, for display. It is parsed as in an import, and contents are read on demand. */
public final class MimeMessage {
    private static final TextDecoder DECODER = new TextDecoder(ReadOptions.NONE, new SilentSink());

    private final MailBytes bytes;
    private final Message message;
    private final long end;

    private MimeMessage(MailBytes bytes, Message message, long end) {
        this.bytes = bytes;
        this.message = message;
        this.end = end;
    }

    /**
     * Parses an email or an Apple Mail file. Empty if the bytes are no email.
     *
     * @param messageId selects the email if the bytes hold several without separators; empty if none has this ID
     */
    public static Optional<MimeMessage> read(MailBytes bytes, String messageId) throws IOException {
        try (InputStream in = bytes.open(0, bytes.length())) {
            var file = new Emlx(in);
            var lines = new MailLines(file.message(), false, file.offset());
            for (boolean first = true, more = true; more; first = false) {
                var found = new MimeMessage(bytes, Message.read(lines, DECODER, new ItemBudget()), lines.end());
                Headers headers = found.message.headers();
                more = lines.nextMessage();
                if ((first && !more)
                        || (!messageId.isEmpty() && headers.text("Message-ID").equals(messageId))) {
                    return headers.all().isEmpty() ? Optional.empty() : Optional.of(found);
                }
            }
            return Optional.empty();
        }
    }

    /** The people in a decoded header such as {@code To}, each as {@code Name <address>} or as one of the two. */
    public static List<String> people(String header) {
        return Addresses.parse(
                new String(header.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1), DECODER);
    }

    /** Its texts and files, in order. Those inside a {@code winmail.dat} come last, so the others keep their numbers. */
    public List<MimePart> parts() {
        return Stream.concat(
                        message.parts().stream().map(part -> new MimePart(bytes, part, findEnd(part), null)),
                        message.listPackedFiles().stream()
                                .map(file -> new MimePart(bytes, file.wrapper(), findEnd(file.wrapper()), file)))
                .toList();
    }

    private long findEnd(MailPart part) {
        return message.headers().value("Content-Type").startsWith("multipart/") ? part.end() : end;
    }

    /** Whether its {@code Date} header states the same time as this one, or neither states any. */
    public boolean isDated(String date) {
        return MailDate.parse(message.headers().text("Date")).equals(MailDate.parse(date));
    }

    /** Whether its end is missing. */
    public boolean isTruncated() {
        return message.isCut();
    }

    /** Whether it has more parts or deeper nesting than is read. */
    public boolean isTooComplex() {
        return message.isTooComplex();
    }

    /** The email as an {@code .eml} file. */
    public InputStream open() throws IOException {
        return bytes.openUnquoted(message.position(), end);
    }
}
