package datapunk.lake.mail.render;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.mail.MailApi.MailFile;
import datapunk.lake.formats.mail.MimeMessage;
import datapunk.lake.formats.mail.MimePart;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The attachments and the original of an email as downloads. Their content is not masked. */
public final class MailFiles {
    private static final int LONGEST_NAME = 100;
    private static final int KEPT_ENDING = 12;
    private static final Map<String, String> EXTENSIONS = Map.of(
            "message/rfc822", ".eml",
            "text/calendar", ".ics",
            "text/plain", ".txt",
            "text/html", ".html",
            "application/pdf", ".pdf",
            "image/jpeg", ".jpg",
            "image/png", ".png",
            "image/gif", ".gif",
            "image/webp", ".webp");

    private MailFiles() {}

    /** The whole email, named after its subject. */
    public static MailFile original(MimeMessage message, String subject, Secrets secrets) {
        String name = safeName(secrets.mask(subject).replaceAll("[/\\\\]", "_"), "email");
        return new MailFile(name + ".eml", "message/rfc822", message::open);
    }

    /** One part; fault {@code part-unknown}. */
    public static MailFile part(MimeMessage message, int number, Secrets secrets) throws IOException {
        List<MimePart> parts = message.parts();
        if (number >= parts.size()) {
            throw Fault.missing("part-unknown", "This email has no attachment with the number " + number + ".")
                    .exception();
        }
        MimePart part = parts.get(number);
        return new MailFile(
                name(secrets.mask(part.fileName()), part.type(), number),
                imageType(part).orElse("application/octet-stream"),
                part::open);
    }

    static Optional<String> imageType(MimePart part) throws IOException {
        try (InputStream in = part.open()) {
            return RasterImage.type(in.readNBytes(RasterImage.HEAD));
        }
    }

    static String name(String declared, String type, int number) {
        return safeName(declared, "attachment-" + number + EXTENSIONS.getOrDefault(type, ""));
    }

    /** A name that is valid on every system, names no folder, and cannot disguise its extension. */
    static String safeName(String declared, String otherwise) {
        String name = declared.substring(Math.max(declared.lastIndexOf('/'), declared.lastIndexOf('\\')) + 1)
                .replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}]", "")
                .replaceAll("[<>:\"|?*]", "_")
                .replaceAll("(?U)\\s+", " ");
        if (name.codePointCount(0, name.length()) > LONGEST_NAME) {
            name = name.substring(0, name.offsetByCodePoints(0, LONGEST_NAME - KEPT_ENDING - 1)) + "…"
                    + name.substring(name.offsetByCodePoints(name.length(), -KEPT_ENDING));
        }
        name = name.replaceAll("^[ .]+|[ .]+$", "")
                .replaceFirst("(?i)^(?=(?:con|prn|aux|nul|com\\d|lpt\\d)(?:\\.|$))", "_");
        return name.isEmpty() ? otherwise : name;
    }
}
