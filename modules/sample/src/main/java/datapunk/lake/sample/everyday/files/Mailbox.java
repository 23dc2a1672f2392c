package datapunk.lake.sample.everyday.files;

import datapunk.lake.sample.everyday.files.Thing.Mail;
import datapunk.lake.sample.life.LifeGenerator;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The mbox file of a Takeout, with the newest mail first. */
final class Mailbox {
    private static final DateTimeFormatter SEPARATOR = DateTimeFormatter.ofPattern(
                    "EEE MMM dd HH:mm:ss xx yyyy", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, d MMM yyyy HH:mm:ss xx", Locale.ENGLISH)
            .withZone(LifeGenerator.ZONE);
    /** Gmail numbers mails by their milliseconds, shifted by this many bits. */
    private static final int NUMBER_SHIFT = 20;

    private static final int ENCODED_CHARACTERS = 20;

    private Mailbox() {}

    /** All mails as one text. */
    static String text(List<Mail> mails, Map<Long, ThingFiles.Attachment> attachments, List<Thing.Markup> markups) {
        Map<Long, String> scripts =
                markups.stream().collect(Collectors.toMap(Thing.Markup::second, Thing.Markup::json));
        StringBuilder text = new StringBuilder();
        mails.reversed()
                .forEach(mail -> add(
                        mail,
                        Optional.ofNullable(attachments.get(mail.second())),
                        Optional.ofNullable(scripts.get(mail.second())),
                        text));
        return text.toString();
    }

    private static void add(
            Mail mail, Optional<ThingFiles.Attachment> attachment, Optional<String> markup, StringBuilder text) {
        Instant time = Instant.ofEpochSecond(mail.second());
        line(text, "From " + number(mail.second()) + "@xxx " + SEPARATOR.format(time));
        line(text, "X-GM-THRID: " + number(mail.conversation()));
        line(text, "X-Gmail-Labels: " + mail.labels());
        line(text, "Date: " + DATE.format(time));
        line(text, "Message-ID: <" + identifier(mail.second()));
        if (mail.conversation() != mail.second()) {
            line(text, "In-Reply-To: <" + identifier(mail.conversation()));
        }
        line(text, "Subject: " + encoded(mail.subject()));
        line(text, "From: " + mail.from());
        line(text, "To: " + mail.to());
        line(text, "MIME-Version: 1.0");
        attachment.ifPresent(_ -> line(text, "Content-Type: multipart/mixed; boundary=part\r\n\r\n--part"));
        markup.ifPresent(_ -> line(text, "Content-Type: multipart/alternative; boundary=form\r\n\r\n--form"));
        line(text, "Content-Type: text/plain; charset=\"UTF-8\"");
        line(text, "Content-Transfer-Encoding: 8bit");
        line(text, "");
        for (String line : mail.text().split("\n", -1)) {
            line(text, line.startsWith("From ") ? ">" + line : line);
        }
        markup.ifPresent(json -> {
            line(text, "--form\r\nContent-Type: text/html; charset=\"UTF-8\"\r\nContent-Transfer-Encoding: base64\r\n");
            String html =
                    "<html><head><script type=\"application/ld+json\">%s</script></head><body><p>%s</p></body></html>"
                            .formatted(json, ThingFiles.escapeXml(mail.text()).replace("\n", "</p><p>"));
            line(text, Base64.getMimeEncoder().encodeToString(html.getBytes(StandardCharsets.UTF_8)) + "\r\n--form--");
        });
        attachment.ifPresent(pdf -> {
            line(text, "--part\r\nContent-Type: application/pdf\r\nContent-Transfer-Encoding: base64");
            line(text, "Content-Disposition: attachment; filename=\"" + pdf.name() + "\"\r\n");
            line(text, pdf.base64() + "\r\n--part--");
        });
        line(text, "");
    }

    private static void line(StringBuilder text, String line) {
        text.append(line).append("\r\n");
    }

    private static long number(long second) {
        return second * 1000 << NUMBER_SHIFT;
    }

    private static String identifier(long second) {
        return Long.toString(second, Character.MAX_RADIX) + "@mail.example>";
    }

    /** The words as they are if they are ASCII, otherwise in encoded pieces (RFC 2047). */
    private static String encoded(String words) {
        if (words.chars().allMatch(c -> c < 128)) {
            return words;
        }
        StringBuilder encoded = new StringBuilder();
        for (int from = 0; from < words.length(); from += ENCODED_CHARACTERS) {
            String piece = words.substring(from, Math.min(words.length(), from + ENCODED_CHARACTERS));
            encoded.append(from == 0 ? "" : "\r\n ")
                    .append("=?UTF-8?B?")
                    .append(Base64.getEncoder().encodeToString(piece.getBytes(StandardCharsets.UTF_8)))
                    .append("?=");
        }
        return encoded.toString();
    }
}
