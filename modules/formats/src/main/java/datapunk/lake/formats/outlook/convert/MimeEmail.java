package datapunk.lake.formats.outlook.convert;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import datapunk.lake.formats.outlook.mapi.MapiValue;
import datapunk.lake.formats.outlook.mapi.PieceStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOSupplier;

/**
 * An email from Outlook as MIME. Its texts are in memory, and its attachments are encoded while it is read. They are
 * checked once before, so that a damaged one is left out instead of ending the email in its middle.
 *
 * <p>The lake remembers the length of an email until it has copied it, so a change to these bytes needs a migration that
 * scans Outlook's files again.
 */
public final class MimeEmail {
    private static final int MAX_DEPTH = 10;
    private static final int MAX_ATTACHMENTS = 900;

    /** Each line of base64 has 57 bytes. */
    private static final int CHUNK_BYTES = 57 * 1024;

    private static final int CHECK_BYTES = 8192;
    private static final int ATTACHED_MESSAGE = 5;
    private static final Pattern MEDIA_TYPE = Pattern.compile("(?!multipart/|message/)[\\w.+-]+/[\\w.+-]+");

    private final List<IOSupplier<InputStream>> pieces = new ArrayList<>();
    private final List<String> damagedAttachments = new ArrayList<>();
    private int attachments;
    private int attachmentsWithoutFile;
    private final ItemBudget budget;
    private final List<OversizedAttachment> oversizedAttachments = new ArrayList<>();

    /** An attachment that was left out although it may be intact. */
    public record OversizedAttachment(String name, LimitException limit) {}

    /**
     * @throws DamageException if more than an attachment is damaged
     * @throws LimitException if more than an attachment is too large
     */
    public MimeEmail(MapiProperties email, List<String> labels) throws IOException {
        this.budget = email.getBudget();
        addMessage(email, labels, 0);
    }

    /** The attachments that exceed a limit of their own. */
    public List<OversizedAttachment> getOversizedAttachments() {
        return oversizedAttachments;
    }

    /** The names of the attachments that were left out, each with the reason. */
    public List<String> getDamagedAttachments() {
        return damagedAttachments;
    }

    /** The number of attachments that are only a link, or an object that no other program can open. */
    public int countAttachmentsWithoutFile() {
        return attachmentsWithoutFile;
    }

    /** Opens its bytes. The file that it came from must still be open. */
    public InputStream open() {
        Iterator<IOSupplier<InputStream>> remaining = pieces.iterator();
        return new PieceStream(() -> remaining.hasNext() ? remaining.next().get() : null);
    }

    private void addMessage(MapiProperties email, List<String> labels, int depth) throws IOException {
        add(EmailHeaders.write(email, labels));
        List<MapiProperties> files = email.listAttachments();
        if (files.size() == 1 && isSigned(email) && addSignedContent(files.getFirst())) {
            return;
        }
        ItemBody body = ItemBody.read(email);
        if (files.isEmpty()) {
            addBody(body, depth);
            return;
        }
        // Base64 has no underscores, so no content can look like a boundary.
        String boundary = "=_mixed_" + depth + "_=";
        add("Content-Type: multipart/mixed; boundary=\"" + boundary + "\"\r\n\r\n--" + boundary + "\r\n");
        addBody(body, depth);
        for (MapiProperties file : files) {
            addAttachmentIfIntact(file, boundary, depth);
        }
        add("\r\n--" + boundary + "--\r\n");
    }

    private static boolean isSigned(MapiProperties email) throws IOException {
        return email.readText(MapiProperty.MESSAGE_CLASS)
                .toLowerCase(Locale.ROOT)
                .endsWith(".multipartsigned");
    }

    /** Outlook keeps a signed email as it came, in one attachment that starts with its {@code Content-Type}. */
    private boolean addSignedContent(MapiProperties attachment) throws IOException {
        Optional<MapiValue> content = attachment.find(MapiProperty.ATTACHMENT_DATA);
        if (content.isPresent()) {
            check(content.get());
            pieces.add(content.get().content());
        }
        return content.isPresent();
    }

    private void addBody(ItemBody body, int depth) {
        if (body.plain().isEmpty() && !body.html().isEmpty()) {
            addText("html", body.html());
        } else if (body.html().isEmpty()) {
            addText("plain", body.plain());
        } else {
            String boundary = "=_alternative_" + depth + "_=";
            add("Content-Type: multipart/alternative; boundary=\"" + boundary + "\"\r\n\r\n--" + boundary + "\r\n");
            addText("plain", body.plain());
            add("\r\n--" + boundary + "\r\n");
            addText("html", body.html());
            add("\r\n--" + boundary + "--\r\n");
        }
    }

    private void addText(String subtype, String text) {
        add("Content-Type: text/" + subtype + "; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n");
        byte[] bytes = encode(text.replace("\r\n", "\n"));
        pieces.add(() -> encodeAsBase64(new ByteArrayInputStream(bytes)));
    }

    private void addAttachmentIfIntact(MapiProperties file, String boundary, int depth) throws IOException {
        int start = pieces.size();
        String name = "";
        try {
            name = file.readText(
                    MapiProperty.ATTACHMENT_NAME, MapiProperty.ATTACHMENT_SHORT_NAME, MapiProperty.DISPLAY_NAME);
            LimitException.require(++attachments <= MAX_ATTACHMENTS, "900 attachments of an email");
            addAttachment(file, name, "\r\n--" + boundary + "\r\n", depth);
        } catch (LimitException e) {
            budget.check();
            pieces.subList(start, pieces.size()).clear();
            oversizedAttachments.add(new OversizedAttachment(name, e));
        } catch (DamageException e) {
            pieces.subList(start, pieces.size()).clear();
            damagedAttachments.add((name.isEmpty() ? "an attachment" : name) + ": " + e.getMessage());
        }
    }

    private void addAttachment(MapiProperties file, String name, String delimiter, int depth) throws IOException {
        MapiValue content = file.find(MapiProperty.ATTACHMENT_DATA).orElse(null);
        if (file.readNumber(MapiProperty.ATTACHMENT_METHOD) == ATTACHED_MESSAGE) {
            LimitException.require(depth < MAX_DEPTH, "10 emails within each other");
            MapiProperties message = file.openMessage();
            String title = (name.isEmpty() ? message.readSubject() : name).replaceFirst("(?i)\\.(msg|eml)$", "");
            add(delimiter + "Content-Type: message/rfc822\r\n" + writeDisposition(title.isEmpty() ? "" : title + ".eml")
                    + "\r\n");
            addMessage(message, List.of(), depth + 1);
        } else if (content == null || content.type() == MapiValue.OBJECT) {
            attachmentsWithoutFile++;
        } else {
            check(content);
            add(delimiter + "Content-Type: " + findMediaType(file, name) + "\r\n" + writeDisposition(name)
                    + writeReference(file, name) + "Content-Transfer-Encoding: base64\r\n\r\n");
            pieces.add(() -> encodeAsBase64(content.content().get()));
        }
    }

    /** HTML refers to a picture by its ID, or in old emails by its location or its name. */
    private static String writeReference(MapiProperties file, String name) throws IOException {
        String id = file.readText(MapiProperty.ATTACHMENT_CONTENT_ID).replaceAll("[<>]", "");
        String location = file.readText(MapiProperty.ATTACHMENT_LOCATION);
        String header = id.isEmpty()
                ? "Content-Location: " + (location.isEmpty() ? name : location)
                : "Content-ID: <" + id + ">";
        return EmailHeaders.removeControls(header) + "\r\n";
    }

    private void check(MapiValue content) throws IOException {
        InputStream bytes = content.content().get();
        byte[] passed = new byte[CHECK_BYTES];
        for (int count = bytes.read(passed); count >= 0; count = bytes.read(passed)) {
            budget.spendOnStream(count);
        }
    }

    private static String findMediaType(MapiProperties file, String name) throws IOException {
        String stated = file.readText(MapiProperty.ATTACHMENT_MEDIA_TYPE)
                .toLowerCase(Locale.ROOT)
                .replaceFirst("(?s);.*", "")
                .strip();
        return MEDIA_TYPE.matcher(stated).matches() ? stated : guessMediaType(name);
    }

    /** Only the types that decide how the lake shows a file. The JDK's list would change the bytes with each update. */
    private static String guessMediaType(String name) {
        String extension = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        return switch (extension) {
            case "jpg", "jpeg" -> "image/jpeg";
            case "png", "gif", "webp", "bmp" -> "image/" + extension;
            case "pdf" -> "application/pdf";
            case "txt" -> "text/plain";
            case "ics" -> "text/calendar";
            default -> "application/octet-stream";
        };
    }

    private static String writeDisposition(String name) {
        String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
        return "Content-Disposition: attachment" + (name.isEmpty() ? "" : ";\r\n filename*=UTF-8''" + encoded) + "\r\n";
    }

    private void add(String lines) {
        byte[] bytes = encode(lines);
        pieces.add(() -> new ByteArrayInputStream(bytes));
    }

    private byte[] encode(String text) {
        budget.spend(text.chars().mapToLong(c -> c < 0x80 ? 1 : 3).sum());
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static InputStream encodeAsBase64(InputStream content) {
        return new PieceStream(() -> {
            byte[] chunk = content.readNBytes(CHUNK_BYTES);
            if (chunk.length == 0) {
                return null;
            }
            byte[] encoded = Base64.getMimeEncoder().encode(chunk);
            byte[] lines = Arrays.copyOf(encoded, encoded.length + 2);
            lines[encoded.length] = '\r';
            lines[encoded.length + 1] = '\n';
            return new ByteArrayInputStream(lines);
        });
    }
}
