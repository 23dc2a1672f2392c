package datapunk.lake.mail.render;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi.TitledText;
import datapunk.lake.formats.mail.MimeMessage;
import datapunk.lake.formats.mail.MimePart;
import datapunk.lake.mail.query.StoredEmail;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The content of one email as the reader shows it: plain text, sanitised HTML and attachments, all masked. */
public final class MessageView {
    private static final int MOST_HTML_BYTES = 2 << 20;
    private static final int MOST_TEXT_BYTES = 1 << 20;

    /** The length at which an import cuts the text. */
    private static final int LONGEST_STORED_TEXT = 100_000;

    private final StoredEmail email;
    private final Secrets secrets;
    private final Set<Notice> notices = EnumSet.noneOf(Notice.class);

    /** A view that is rendered once. Its methods block. */
    public MessageView(StoredEmail email, Secrets secrets) {
        this.email = email;
        this.secrets = secrets;
    }

    /** The stored text, with the reason why the original cannot be read. */
    public JsonObject withoutOriginal(Fault reason) {
        var attachments = new JsonArray();
        for (JsonObject file : email.headers().attachments()) {
            attachments.add(attachment(
                    file.getString("name", ""),
                    file.getString("type", ""),
                    file.getLong("size", 0L),
                    attachments.size() + 1));
        }
        return json(storedText(), attachments)
                .put("unavailable", new JsonObject().put("code", reason.code()).put("detail", reason.detail()));
    }

    /** The content of the original, with or without the addresses of its remote images. */
    public JsonObject of(MimeMessage message, boolean revealsImages) throws IOException {
        List<MimePart> parts = message.parts();
        if (message.isTooComplex()) {
            notices.add(Notice.MIME_TOO_COMPLEX);
        } else if (message.isTruncated() || parts.isEmpty()) {
            notices.add(Notice.MIME_DAMAGED);
        }
        Map<Integer, JsonObject> files = new LinkedHashMap<>();
        Map<String, Integer> images = new HashMap<>();
        for (int i = 0; i < parts.size(); i++) {
            MimePart part = parts.get(i);
            if (!part.isBody()) {
                boolean isImage = MailFiles.imageType(part).isPresent();
                files.put(
                        i,
                        attachment(part.fileName(), part.type(), part.size(), i)
                                .put("part", i)
                                .put("image", isImage));
                if (isImage) {
                    images.putIfAbsent("cid:" + part.header("Content-ID").replaceAll("^<|>$", ""), i);
                    images.putIfAbsent(part.header("Content-Location"), i);
                }
            }
        }
        images.keySet().removeAll(Set.of("", "cid:"));

        var sanitised = new SafeHtml(images, revealsImages);
        Optional<String> html = html(body(parts, true), sanitised);
        if (html.isPresent()) {
            notices.addAll(sanitised.notices());
            files.forEach(
                    (number, file) -> file.put("inline", sanitised.usedParts().contains(number)));
        }
        List<MimePart> plain = body(parts, false);
        String text = plain.stream().anyMatch(MessageView::isHtml) ? storedText() : text(plain);
        return json(text, new JsonArray(List.copyOf(files.values())))
                .put("html", html.orElse(null))
                .put("blockedImages", html.isPresent() ? sanitised.blockedImages() : 0)
                .put("remoteImages", html.isPresent() ? sanitised.remoteImages() : 0);
    }

    private static boolean isHtml(MimePart part) {
        return part.type().equals("text/html");
    }

    /** The parts of the body. Among alternatives, those of the preferred type win unless they are blank. */
    private static List<MimePart> body(List<MimePart> parts, boolean preferHtml) throws IOException {
        List<MimePart> texts = new ArrayList<>();
        for (MimePart part : parts) {
            if (part.isBody() && (part.encodedLength() > 100 || !part.text(100).isBlank())) {
                texts.add(part);
            }
        }
        Set<Integer> decided = texts.stream()
                .filter(part -> part.alternatives() != 0 && isHtml(part) == preferHtml)
                .map(MimePart::alternatives)
                .collect(Collectors.toSet());
        return texts.stream()
                .filter(part -> isHtml(part) == preferHtml || !decided.contains(part.alternatives()))
                .toList();
    }

    private Optional<String> html(List<MimePart> body, SafeHtml sanitised) throws IOException {
        if (body.stream().noneMatch(MessageView::isHtml)) {
            return Optional.empty();
        }
        Optional<String> html = Optional.empty();
        if (body.stream().mapToLong(MimePart::encodedLength).sum() <= MOST_HTML_BYTES) {
            for (MimePart part : body) {
                if (isHtml(part)) {
                    sanitised.addHtml(part.text(MOST_HTML_BYTES));
                } else {
                    sanitised.addText(plainText(part, MOST_HTML_BYTES));
                }
            }
            html = sanitised.render(secrets, email.subject());
        }
        if (html.isEmpty()) {
            notices.add(Notice.HTML_TOO_COMPLEX);
        }
        return html;
    }

    private String text(List<MimePart> body) throws IOException {
        List<String> texts = new ArrayList<>();
        long left = MOST_TEXT_BYTES;
        for (MimePart part : body) {
            if (left > 0) {
                texts.add(plainText(part, (int) left));
            }
            left -= part.encodedLength();
        }
        if (left < 0) {
            notices.add(Notice.TEXT_TRUNCATED);
        }
        return String.join("\n\n", texts);
    }

    private static String plainText(MimePart part, int limit) throws IOException {
        String text = part.text(limit).replace("\r\n", "\n");
        boolean isFlowed = part.parameter("format").equalsIgnoreCase("flowed");
        return (isFlowed ? FlowedText.unwrap(text, part.parameter("delsp").equalsIgnoreCase("yes")) : text)
                .stripTrailing();
    }

    private String storedText() {
        if (email.text().length() >= LONGEST_STORED_TEXT) {
            notices.add(Notice.TEXT_TRUNCATED);
        }
        return email.text();
    }

    private JsonObject attachment(String name, String type, long size, int number) {
        return new JsonObject()
                .putNull("part")
                .put("name", MailFiles.name(secrets.mask(name), type, number))
                .put("type", type)
                .put("bytes", size)
                .put("image", false)
                .put("inline", false);
    }

    private JsonObject json(String text, JsonArray attachments) {
        return new JsonObject()
                .put("id", email.id().text())
                .put(
                        "text",
                        secrets.mask(List.of(new TitledText(email.subject(), text)))
                                .getFirst())
                .putNull("html")
                .put("blockedImages", 0)
                .put("remoteImages", 0)
                .put("attachments", attachments)
                .put("notices", new JsonArray(notices.stream().map(Notice::json).toList()))
                .putNull("unavailable");
    }
}
