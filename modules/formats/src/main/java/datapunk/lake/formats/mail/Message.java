package datapunk.lake.formats.mail;

import datapunk.lake.formats.booking.PassReader;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.james.mime4j.codec.Base64InputStream;
import org.jspecify.annotations.Nullable;

/**
 * One mail. It is read in one go, and only its headers and texts are held in memory, however long and however deeply
 * nested it is.
 */
final class Message {
    /** Most containers within each other; what lies deeper is one file. */
    private static final int DEEPEST = 50;

    private static final int MOST_PARTS = 1000;
    /** Opening a file in a {@code winmail.dat} decodes all that come before it. */
    private static final int MOST_PACKED_FILES = 200;
    /** Most bytes of texts that are kept; HTML and its encoding take several bytes for each character. */
    private static final int MOST_BYTES = 1 << 20;
    /** What a character of a header costs the budget. Its encoded words are slow to decode. */
    private static final int HEADER_COST = 32;
    /** Longest text of a message in characters. */
    static final int LONGEST_TEXT = 100_000;

    /**
     * A container of parts.
     *
     * @param boundary what divides its parts; empty until the first one is seen, if the headers do not say it
     * @param alternatives see {@link MailPart#alternatives}
     */
    private record Container(byte[] boundary, int alternatives) {}

    private final MailLines lines;
    private final TextDecoder decoder;
    private final ItemBudget budget;
    private final long position;
    private final Headers headers;
    private final List<Container> containers = new ArrayList<>();
    private final List<MailPart> parts = new ArrayList<>();
    private final List<PackedFile> packedFiles = new ArrayList<>();
    private Optional<PackedFile> packedBody = Optional.empty();
    private @Nullable MailPart current;
    private boolean isRead;
    private int alternatives;
    /** Bytes of texts that may still be kept. */
    private int room = MOST_BYTES;

    /** The same for Wallet passes, as they are encoded. */
    private int passRoom = PassReader.MAX_BYTES;

    private @Nullable String text;
    private boolean tooComplex;
    private boolean ended = true;
    private int mailsWithin;

    private Message(MailLines lines, TextDecoder decoder, ItemBudget budget) throws IOException {
        this.budget = budget;
        this.decoder = decoder;
        this.lines = lines;
        this.position = lines.position();
        this.headers = Headers.read(lines, decoder);
    }

    /** Reads the message that begins with the next line. */
    static Message read(MailLines lines, TextDecoder decoder, ItemBudget budget) throws IOException {
        var message = new Message(lines, decoder, budget);
        message.readBody();
        for (MailPart part : message.parts) {
            String charset = part.isText() ? part.headers().charset() : "";
            if (!charset.isEmpty()) {
                message.headers.prefer(charset);
                message.files().forEach(file -> file.headers().prefer(charset));
                break;
            }
        }
        return message;
    }

    private void readBody() throws IOException {
        current = begin(headers, 0);
        while (readLine()) {
            if (current != null && current.isAtWrapperStart(lines)) {
                unpack(current);
            }
        }
    }

    /** Adds the next line to its part. Returns false if the message has ended. */
    private boolean readLine() throws IOException {
        isRead = isRead || !lines.next();
        if (isRead) {
            return false;
        }
        if (containers.isEmpty() && lines.beginsMail()) {
            if (current == null || current.isBase64()) {
                lines.divide();
                isRead = true;
                return false;
            }
            mailsWithin++;
        }
        int container = lines.isLineStart() && lines.startsWith("--") ? container() : -1;
        if (container >= 0) {
            boolean last = isLast(containers.get(container).boundary());
            containers
                    .subList(last ? container : container + 1, containers.size())
                    .clear();
            current = last
                    ? null
                    : begin(
                            Headers.read(lines, decoder),
                            containers.get(container).alternatives());
        } else if (current != null) {
            current.add(lines);
        }
        ended = lines.isLineEnded() || container >= 0;
        return true;
    }

    /** Lists the files of a {@code winmail.dat} while its lines go by, so that it may have any size. */
    private void unpack(MailPart wrapper) throws IOException {
        var bytes = new Base64InputStream(new PartContent(wrapper));
        TnefReader reader = TnefReader.read(bytes, wrapper, decoder, MOST_PACKED_FILES - packedFiles.size());
        packedFiles.addAll(reader.listFiles());
        packedBody = packedBody.or(() -> reader.findBody(budget));
    }

    /** The encoded content of a part from the current line on, without line breaks. */
    private final class PartContent extends InputStream {
        private final MailPart part;
        private int at = lines.from();

        PartContent(MailPart part) {
            this.part = part;
        }

        @Override
        public int read() throws IOException {
            return hasMore() ? lines.bytes()[at++] & 0xff : -1;
        }

        @Override
        public int read(byte[] target, int from, int length) throws IOException {
            if (!hasMore()) {
                return -1;
            }
            int count = Math.min(length, lines.to() - at);
            System.arraycopy(lines.bytes(), at, target, from, count);
            at += count;
            return count;
        }

        private boolean hasMore() throws IOException {
            while (!isRead && part.equals(current)) {
                if (at < lines.to()) {
                    return true;
                }
                at = readLine() ? lines.from() : at;
            }
            return false;
        }
    }

    /** Begins a part with these headers. @return null when it is a container or one too many */
    private @Nullable MailPart begin(Headers partHeaders, int within) {
        for (Headers.Header header : partHeaders == headers ? List.<Headers.Header>of() : partHeaders.all()) {
            budget.trySpend(ItemBudget.OBJECT_BYTES
                    + header.name().length()
                    + (long) HEADER_COST * header.value().length());
        }
        if (parts.size() >= MOST_PARTS || (budget.isExceeded() && partHeaders != headers)) {
            tooComplex = true;
            return null;
        }
        String type = partHeaders.value("Content-Type");
        if (type.startsWith("multipart/") && containers.size() < DEEPEST) {
            byte[] boundary = partHeaders.parameter("Content-Type", "boundary").getBytes(StandardCharsets.ISO_8859_1);
            containers.add(new Container(boundary, type.equals("multipart/alternative") ? ++alternatives : within));
            return null;
        }
        tooComplex |= type.startsWith("multipart/");
        boolean html = type.equals("text/html");
        boolean words = html || type.equals("text/plain") || type.indexOf('/') < 0;
        boolean file = partHeaders.value("Content-Disposition").equals("attachment")
                || !parts.isEmpty() && !partHeaders.fileName().isEmpty();
        if (!parts.isEmpty()) {
            MailPart last = parts.getLast();
            room -= last.isText() ? last.kept() : 0;
            passRoom -= last.isText() ? 0 : last.kept();
        }
        int most = words && !file ? Math.max(0, room) : -1;
        var part = new MailPart(partHeaders, words && !html ? "text/plain" : type, most, within);
        part.keepIfPass(passRoom);
        parts.add(part);
        return part;
    }

    /** The innermost container that this line divides, or -1. */
    private int container() {
        for (int i = containers.size() - 1; i >= 0; i--) {
            byte[] boundary = containers.get(i).boundary();
            if (boundary.length == 0 && lines.to() - lines.from() > 2) {
                containers.set(
                        i,
                        new Container(
                                lines.text().substring(2).strip().getBytes(StandardCharsets.ISO_8859_1),
                                containers.get(i).alternatives()));
                return i;
            }
            if (isBoundary(boundary)) {
                return i;
            }
        }
        return -1;
    }

    /** Whether nothing but this boundary, two dashes and blanks stand after the two dashes. */
    private boolean isBoundary(byte[] boundary) {
        int at = lines.from() + 2;
        byte[] bytes = lines.bytes();
        if (lines.to() - at < boundary.length) {
            return false;
        }
        for (byte b : boundary) {
            if (bytes[at++] != b) {
                return false;
            }
        }
        at += isLast(boundary) ? 2 : 0;
        while (at < lines.to() && (bytes[at] == ' ' || bytes[at] == '\t')) {
            at++;
        }
        return at == lines.to();
    }

    private boolean isLast(byte[] boundary) {
        int at = lines.from() + 2 + boundary.length;
        return at + 2 <= lines.to() && lines.bytes()[at] == '-' && lines.bytes()[at + 1] == '-';
    }

    /** Byte offset of its separator, or of its first header if it has none. */
    long position() {
        return position;
    }

    /** What is left for reading more of it. */
    ItemBudget getBudget() {
        return budget;
    }

    /** Its headers. */
    Headers headers() {
        return headers;
    }

    /** Whether it ends in the middle of a line and of a container, so that its end is missing. */
    boolean isCut() {
        return !ended && !containers.isEmpty();
    }

    /** How many mails with all their headers stand in its text. It quotes them, or what separated them is missing. */
    int mailsWithin() {
        return mailsWithin;
    }

    /** What a person reads: of alternatives the plain text, or else the HTML. */
    String text() {
        if (text == null) {
            text = joinTexts();
        }
        return text;
    }

    private String joinTexts() {
        Set<Integer> plain = new HashSet<>();
        List<String> texts = new ArrayList<>();
        for (MailPart part : parts) {
            String text = part.isText() && !part.isHtml() ? part.text(LONGEST_TEXT, budget) : "";
            texts.add(text);
            if (!text.isEmpty()) {
                plain.add(part.alternatives());
            }
        }
        var all = new StringBuilder();
        for (int i = 0; i < parts.size() && all.length() < LONGEST_TEXT; i++) {
            MailPart part = parts.get(i);
            boolean shown = part.alternatives() == 0 || !plain.contains(part.alternatives());
            String text = part.isText() && part.isHtml() && shown ? part.text(LONGEST_TEXT, budget) : texts.get(i);
            all.append(all.isEmpty() || text.isEmpty() ? "" : "\n\n").append(text);
        }
        return all.length() <= LONGEST_TEXT ? all.toString() : all.substring(0, LONGEST_TEXT);
    }

    /** Whether it has more parts or deeper nesting than is read. */
    boolean isTooComplex() {
        return tooComplex;
    }

    /** Its texts and files, in order. */
    List<MailPart> parts() {
        return parts;
    }

    /** The files that belong to it. */
    List<MailPart> files() {
        return parts.stream().filter(part -> !part.isText()).toList();
    }

    /** Lists the files inside its {@code winmail.dat}. The text in there is one more, if the message has no other. */
    List<PackedFile> listPackedFiles() {
        return packedBody.isEmpty() || !text().isEmpty()
                ? packedFiles
                : Stream.concat(packedFiles.stream(), packedBody.stream()).toList();
    }
}
