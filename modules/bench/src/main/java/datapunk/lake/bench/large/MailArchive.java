package datapunk.lake.bench.large;

import datapunk.lake.sample.text.TextGenerator;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;

/**
 * Writes the mailbox of a Gmail account of any size: newest first but for old conversations, with the headers that servers
 * add, plain text and mostly HTML too, and a file in every twentieth mail.
 */
public final class MailArchive {
    /** 2005-01-01 in seconds. */
    private static final long START = 1_104_537_600L;
    /** So that half a million mails end before today. */
    private static final int INTERVAL = 1300;

    private static final int OLD_EVERY = 10;
    private static final int FIVE_YEARS = 158_000_000;
    private static final int FILE_EVERY = 20;
    private static final int FLUSH_CHARACTERS = 1 << 18;
    /** Longest line of a text before a character of up to nine letters. */
    private static final int WIDTH = 66;

    private static final DateTimeFormatter SEPARATOR = format("EEE MMM dd HH:mm:ss xx yyyy");
    private static final DateTimeFormatter DATE = format("EEE, d MMM yyyy HH:mm:ss xx");
    private static final String[] LABELS = {
        "Inbox,Category Updates,Unread",
        "Archived,Important,Opened",
        "Sent",
        "Spam",
        "Archived,Category Promotions,Opened"
    };
    private static final String PARAGRAPH =
            "<p style=\"margin:0 0 16px;font-family:Helvetica,Arial,sans-serif;font-size:14px;line-height:20px\">";
    private static final String STYLE = "<html><head><style>"
            + "td.column{padding:0 12px;vertical-align:top;color:#202124}a{text-decoration:none}\r\n".repeat(40)
            + "</style></head><body>";

    private final StringBuilder text = new StringBuilder(2 * FLUSH_CHARACTERS);

    private MailArchive() {}

    private static DateTimeFormatter format(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneOffset.UTC);
    }

    /** Writes this many mails; the stream is left open. */
    public static void write(long count, OutputStream out) throws IOException {
        var archive = new MailArchive();
        for (long i = count - 1; i >= 0; i--) {
            archive.mail(i);
            if (archive.text.length() > FLUSH_CHARACTERS || i == 0) {
                out.write(archive.text.toString().getBytes(StandardCharsets.US_ASCII));
                archive.text.setLength(0);
            }
        }
    }

    private void mail(long number) {
        var words = new TextGenerator(number);
        long second = START + number * INTERVAL + words.number(INTERVAL);
        if (number % OLD_EVERY == 0) {
            second = Math.max(START, second - words.number(FIVE_YEARS));
        }
        var body = new StringBuilder();
        words.words(words.length(5, 700), body);
        headers(number, Instant.ofEpochSecond(second), words);
        boolean hasFile = number % FILE_EVERY == 0;
        if (hasFile) {
            line("Content-Type: multipart/mixed; boundary=\"files")
                    .append(number)
                    .append("\"\r\n\r\n--files");
            text.append(number).append("\r\n");
        }
        if (words.number(4) == 0) {
            part("plain", "", body);
        } else {
            line("Content-Type: multipart/alternative; boundary=\"texts")
                    .append(number)
                    .append("\"\r\n\r\n--texts");
            text.append(number).append("\r\n");
            part("plain", "", body);
            line("--texts").append(number).append("\r\n");
            part("html", STYLE, new StringBuilder(PARAGRAPH).append(body).append("</p></body></html>"));
            line("--texts").append(number).append("--\r\n");
        }
        if (hasFile) {
            line("--files").append(number).append("\r\nContent-Type: application/pdf; name=\"invoice-");
            text.append(number)
                    .append(".pdf\"\r\nContent-Disposition: attachment; filename=\"invoice-")
                    .append(number);
            text.append(".pdf\"\r\nContent-Transfer-Encoding: base64\r\n\r\n");
            Noise.lines((int) number, words.length(10_000, 300_000), text);
            line("--files").append(number).append("--\r\n");
        }
        text.append("\r\n");
    }

    private void headers(long number, Instant time, TextGenerator words) {
        String date = DATE.format(time);
        var subject = new StringBuilder();
        words.words(words.length(1, 9), subject);
        text.append("From ").append(time.toEpochMilli() << 20).append("@xxx ").append(SEPARATOR.format(time));
        line("X-GM-THRID: ").append(time.toEpochMilli() << 20);
        line("X-Gmail-Labels: ").append(LABELS[words.number(LABELS.length)]);
        line("Delivered-To: jan@example.org\r\nReceived: by 2002:a05:7022:3b03 with SMTP id d3csp; ")
                .append(date);
        for (String seal : new String[] {"ARC-Seal", "ARC-Message-Signature", "DKIM-Signature"}) {
            line(seal).append(": i=1; a=rsa-sha256; d=example.org; s=arc-20240605;\r\n b=");
            var lines = new StringBuilder();
            Noise.lines((int) number, 200, lines);
            text.append(lines.toString().strip().replace("\r\n", "\r\n "));
        }
        line("Date: ").append(date);
        line("Message-ID: <")
                .append(number)
                .append('.')
                .append(words.number(1 << 30))
                .append("@mail.example.org>");
        line("Subject: =?UTF-8?B?");
        text.append(Base64.getEncoder().encodeToString(subject.toString().getBytes(StandardCharsets.UTF_8)));
        text.append("?=");
        int sender = words.length(1, 3000);
        line("From: Person ").append(sender).append(" <person").append(sender).append("@example.com>");
        line("To: Jan <jan@example.org>\r\nMIME-Version: 1.0\r\n");
    }

    /** Begins a line where the last one has none of its own end. */
    private StringBuilder line(String begin) {
        boolean ended = text.isEmpty() || text.charAt(text.length() - 1) == '\n';
        return text.append(ended ? "" : "\r\n").append(begin);
    }

    /** A text in the encoding "quoted-printable". @param begin what stands before it and needs no encoding */
    private void part(String type, String begin, CharSequence content) {
        line("Content-Type: text/").append(type);
        text.append("; charset=\"UTF-8\"\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n")
                .append(begin);
        int column = 0;
        for (int i = 0; i < content.length(); i++) {
            char c = content.charAt(i);
            if (column > WIDTH) {
                text.append("=\r\n");
                column = 0;
            }
            int before = text.length();
            if (c == '\n') {
                text.append("\r\n");
                before = text.length() + column;
            } else if (c < 127 && c != '=' && (column > 0 || c != 'F')) {
                text.append(c);
            } else {
                for (byte b : Character.toString(c).getBytes(StandardCharsets.UTF_8)) {
                    text.append('=').append(Character.toUpperCase(Character.forDigit(b >> 4 & 15, 16)));
                    text.append(Character.toUpperCase(Character.forDigit(b & 15, 16)));
                }
            }
            column += text.length() - before;
        }
        text.append("\r\n");
    }
}
