package datapunk.lake.formats.mail;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.activity.TimeZones;
import datapunk.lake.formats.mail.Headers.Header;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.Feed;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.ContentHashes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** Makes an item of a mail. */
final class MessageItem {
    private static final Feed FEED = new Feed("mail", Feed.Precision.SECOND, false);
    private static final String GMAIL_LABELS = "X-Gmail-Labels";
    private static final Set<String> TRASH_LABELS = Set.of("Trash", "Bin", "Papierkorb");
    private static final String MESSAGE_ID = "Message-ID";
    /** Longest header of a program that still may say something to a person, in characters. */
    private static final int LONGEST_OWN = 200;

    private static final long QUARTER_HOUR = 900_000;
    private static final long LARGEST_OFFSET = 14 * 4 * QUARTER_HOUR;
    /** Usual upper bound of the time from the sender to the last server, milliseconds. */
    private static final long DELIVERY = 300_000;

    /** Longest header that is kept whole, in characters. */
    private static final int LONGEST = 10_000;

    /** Headers that are texts already, or say only how a mail is written. */
    private static final Set<String> ELSEWHERE =
            Set.of("subject", "mime-version", "received", "received-spf", "return-path");

    /** Beginnings of headers that servers write for each other. */
    private static final List<String> TECHNICAL = List.of(
            "content-",
            "arc-",
            "dkim-",
            "domainkey-",
            "authentication-",
            "x-received",
            "x-google-",
            "x-gm-message",
            "x-gm-features",
            "x-ms-",
            "x-microsoft-",
            "x-forefront-",
            "x-spam-",
            "x-virus-");

    private MessageItem() {}

    /** Sends and returns the item of a mail, and counts what the source has. @param separated when its separator says it was sent */
    static ItemRecord add(Message message, OptionalLong separated, ZonelessTimes times, MessageKeys keys, Sink sink) {
        Headers headers = message.headers();
        String id = headers.first(MESSAGE_ID);
        sink.count("messages");
        sink.count("message_ids", id.isEmpty() ? 0 : 1);
        sink.count("gmail_labels", headers.first(GMAIL_LABELS).isEmpty() ? 0 : 1);
        if (hasLabel(headers, TRASH_LABELS)) {
            sink.assumed("Emails from the trash are hidden. You can restore them in Settings.");
        }
        String subject = cut(headers.text("Subject"));
        String text = message.text();
        var attributes = new AttributesBuilder();
        OptionalLong stated = time(headers, separated, times, attributes, sink);
        OptionalLong time =
                stated.isPresent() && MailDate.parse(headers.first("Date")).isPresent()
                        ? OptionalLong.of(Receipt.correct(stated.getAsLong(), headers))
                        : stated;
        if (!time.equals(stated)) {
            attributes = new AttributesBuilder(); // The time of receipt needs no assumption about the zone.
        }
        MessageKeys.Key key = keys.next(message, subject, text, time);
        var item = ItemRecord.of(FEED, ObservationKind.MESSAGE, message.position());
        if (!time.equals(stated) || !key.current().equals(key.former())) {
            var former = new FormerItem(item.key(key.former()).build().id(), stated);
            attributes.putJson(FormerItem.ATTRIBUTE, former.json());
        }
        if (key.hashes().isPresent()) {
            attributes.putJson(ContentHashes.ATTRIBUTE, key.hashes().get().toJson());
        }
        ItemRecord record = item.key(key.current())
                .at(time)
                .title(subject)
                .body(text)
                .people(people(headers))
                .attributes(attributes(message, attributes))
                .build();
        sink.record(record);
        return record;
    }

    /** Whether an email has the label that Gmail, Outlook's files and connections give to spam. */
    static boolean isSpam(Headers headers) {
        return hasLabel(headers, Set.of("Spam"));
    }

    private static boolean hasLabel(Headers headers, Set<String> labels) {
        return headers.all().stream()
                .filter(header -> header.name().equalsIgnoreCase(GMAIL_LABELS))
                .anyMatch(header -> !Collections.disjoint(splitLabels(headers.text(header)), labels));
    }

    private static List<String> splitLabels(String text) {
        return List.of(text.split("(?:(?<!\\s)\\s++)?,\\s*+"));
    }

    /**
     * The date of the sender, else that of the separator, else that of the last server. If the sender's date has no
     * zone, the time of the last server shows which one it is.
     */
    private static OptionalLong time(
            Headers headers, OptionalLong separated, ZonelessTimes times, AttributesBuilder attributes, Sink sink) {
        MailDate date = MailDate.of(headers.first("Date"));
        OptionalLong sent = date.instant();
        if (sent.isPresent() && date.hasZone()) {
            return sent;
        }
        MailDate received = Receipt.last(headers);
        if (sent.isEmpty()) {
            return separated.isPresent() ? separated : received.instant();
        }
        long local = sent.getAsLong();
        if (times.requested().isEmpty()
                && received.hasZone()
                && received.instant().isPresent()) {
            long ahead = local - received.instant().getAsLong();
            long offset = Math.round((double) ahead / QUARTER_HOUR) * QUARTER_HOUR;
            if (Math.abs(offset) <= LARGEST_OFFSET && Math.abs(ahead - offset) <= DELIVERY) {
                return OptionalLong.of(local - offset);
            }
        }
        OptionalInt minutes =
                new TimeZones(times.requested(), OptionalLong.empty(), sink).offset(date.abbreviation(), "");
        return OptionalLong.of(
                minutes.isPresent() ? local - minutes.getAsInt() * 60_000L : times.local(local, attributes));
    }

    private static List<String> people(Headers headers) {
        var people = new LinkedHashSet<String>();
        for (String name : List.of("From", "Sender", "To", "Cc", "Bcc")) {
            for (Header header : headers.all()) {
                if (header.name().equalsIgnoreCase(name)) {
                    people.addAll(headers.people(header));
                }
            }
        }
        return new ArrayList<>(people);
    }

    private static String attributes(Message message, AttributesBuilder attributes) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (Header header : message.headers().all()) {
            String name = header.name();
            if (isForPeople(name.toLowerCase(Locale.ROOT), header.value())) {
                List<String> all = values.computeIfAbsent(name, _ -> new ArrayList<>());
                String text = message.headers().text(header);
                if (name.equalsIgnoreCase(GMAIL_LABELS)) {
                    all.addAll(splitLabels(text));
                } else {
                    all.add(cut(text));
                }
            }
        }
        values.forEach((name, all) -> {
            if (all.size() == 1 && !name.equalsIgnoreCase(GMAIL_LABELS)) {
                attributes.put(name, all.getFirst());
            } else {
                attributes.putJson(name, array(all));
            }
        });
        List<String> files = new ArrayList<>();
        message.files().forEach(part -> files.add(file(part.fileName(), part.type(), part.size())));
        message.listPackedFiles().forEach(packed -> files.add(file(packed.name(), packed.type(), packed.size())));
        if (!files.isEmpty()) {
            attributes.putJson("attachments", "[" + String.join(",", files) + "]");
        }
        String json = attributes.build();
        return json == null ? "{}" : json;
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST));
    }

    private static boolean isForPeople(String name, String value) {
        boolean own = name.startsWith("x-") && !name.equalsIgnoreCase(GMAIL_LABELS);
        return !value.isEmpty()
                && !ELSEWHERE.contains(name)
                && TECHNICAL.stream().noneMatch(name::startsWith)
                && !(own && value.length() > LONGEST_OWN);
    }

    private static String array(List<String> texts) {
        var array = new StringBuilder("[");
        for (String text : texts) {
            var element = new AttributesBuilder();
            element.put("", text);
            String json = String.valueOf(element.build());
            array.append(array.length() == 1 ? "" : ",").append(json, "{\"\":".length(), json.length() - 1);
        }
        return array.append(']').toString();
    }

    private static String file(String name, String type, long size) {
        var file = new AttributesBuilder();
        file.put("name", name);
        file.put("type", type);
        file.putJson("size", Long.toString(size));
        return String.valueOf(file.build());
    }
}
