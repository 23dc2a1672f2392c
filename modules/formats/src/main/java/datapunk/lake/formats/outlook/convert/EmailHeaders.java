package datapunk.lake.formats.outlook.convert;

import datapunk.lake.formats.mail.ConvertedEmails;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.james.mime4j.codec.EncoderUtil;

/**
 * Writes the headers of an email. Outlook keeps those of a received email as one text, which has the real addresses and
 * the ID and date that other copies of the email have. Its properties supply what is missing there.
 */
final class EmailHeaders {
    private static final Pattern HEADER = Pattern.compile("(?s)([!-9;-~]++):(.*)");
    /** What describes a body that Outlook has not kept. */
    private static final Pattern OUTDATED =
            Pattern.compile("(?i)content-(?!language).*|mime-version|x-ms-tnef-correlator");

    private static final Pattern PLAIN = Pattern.compile("[ -~]*+");
    private static final DateTimeFormatter DATE = DateTimeFormatter.RFC_1123_DATE_TIME.withZone(ZoneOffset.UTC);
    private static final int HIGH_IMPORTANCE = 2;

    private record Header(String name, String value) {}

    private final List<Header> headers = new ArrayList<>();

    private EmailHeaders() {}

    /** Returns the lines of all headers but those of the content. */
    static String write(MapiProperties email, List<String> labels) throws IOException {
        var all = new EmailHeaders();
        String received = email.readText(MapiProperty.TRANSPORT_HEADERS);
        email.getBudget().spendOnParts(received, ':');
        all.addTransportHeaders(received);
        all.setPeople("From", Participant.readAuthor(email).stream().toList());
        all.setPeople("To", Participant.readRecipients(email, Participant.TO));
        all.setPeople("Cc", Participant.readRecipients(email, Participant.CC));
        all.setPeople("Bcc", Participant.readRecipients(email, Participant.BCC));
        all.set("Subject", encode(email.readSubject()));
        all.setDate(email);
        all.setIfMissing("Message-ID", email.readText(MapiProperty.MESSAGE_ID));
        all.setIfMissing("In-Reply-To", email.readText(MapiProperty.IN_REPLY_TO));
        all.setIfMissing("References", email.readText(MapiProperty.REFERENCES));
        all.setIfMissing("Importance", email.readNumber(MapiProperty.IMPORTANCE) == HIGH_IMPORTANCE ? "high" : "");
        all.set(
                "X-Gmail-Labels",
                encode(labels.stream()
                        .map(label -> label.contains(",") ? '"' + label + '"' : label)
                        .collect(Collectors.joining(","))));
        all.set(ConvertedEmails.HEADER, "Outlook");
        all.set("MIME-Version", "1.0");
        return all.headers.stream()
                .map(header -> header.name() + ": " + header.value() + "\r\n")
                .collect(Collectors.joining());
    }

    /** Exchange adds a first line that is no header, and the headers of the parts after an empty line. */
    private void addTransportHeaders(String text) {
        for (String line : text.replace("\r\n", "\n")
                .replace('\r', '\n')
                .split("\n\n", 2)[0]
                .split("\n(?![ \t])", -1)) {
            Matcher header = HEADER.matcher(line);
            if (header.matches() && !OUTDATED.matcher(header.group(1)).matches()) {
                String value =
                        header.group(2).lines().filter(part -> !part.isBlank()).collect(Collectors.joining("\r\n"));
                headers.add(new Header(header.group(1), value.strip()));
            }
        }
    }

    private void setPeople(String name, List<Participant> people) {
        if (!get(name).contains("@")) {
            set(name, people.stream().map(EmailHeaders::write).collect(Collectors.joining(",\r\n ")));
        }
    }

    private static String write(Participant person) {
        String name = removeControls(person.name());
        String phrase = isPlain(name)
                ? '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
                : EncoderUtil.encodeEncodedWord(name, EncoderUtil.Usage.WORD_ENTITY);
        return name.isEmpty()
                ? person.address()
                : person.address().isEmpty() ? phrase : phrase + " <" + person.address() + ">";
    }

    /** A draft has no submit time, so it gets that of its last saving. */
    private void setDate(MapiProperties email) throws IOException {
        if (!ConvertedEmails.isCompleteDate(get("Date"))) {
            email.readTime(MapiProperty.SUBMIT_TIME, MapiProperty.DELIVERY_TIME, MapiProperty.CREATION_TIME)
                    .ifPresent(time -> set("Date", DATE.format(time)));
        }
    }

    private String get(String name) {
        return headers.stream()
                .filter(header -> header.name().equalsIgnoreCase(name))
                .map(Header::value)
                .findFirst()
                .orElse("");
    }

    private void setIfMissing(String name, String text) {
        if (get(name).isEmpty()) {
            set(name, removeControls(text));
        }
    }

    private void set(String name, String value) {
        if (!value.isEmpty()) {
            headers.removeIf(header -> header.name().equalsIgnoreCase(name));
            headers.add(new Header(name, value));
        }
    }

    private static String encode(String text) {
        String line = removeControls(text);
        return isPlain(line) ? line : EncoderUtil.encodeEncodedWord(line, EncoderUtil.Usage.TEXT_TOKEN);
    }

    private static boolean isPlain(String text) {
        return PLAIN.matcher(text).matches() && !text.contains("=?");
    }

    /** A line break would start another header. */
    static String removeControls(String text) {
        return text.replaceAll("\\p{Cntrl}+", " ").strip();
    }
}
