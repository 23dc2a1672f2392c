package datapunk.lake.formats.whatsapp;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.ChatMessage;
import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.chat.Direction;
import datapunk.lake.formats.chat.PhoneNumbers;
import datapunk.lake.model.hash.Sha256;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What has to be known of a whole export before its first entry can be read: its dates, its senders and its name. */
final class Survey {
    /** Senders beyond these are read, but do not identify the chat. */
    private static final int MAX_SENDERS = 10_000;

    private static final int TITLE_SENDERS = 5;
    private static final Pattern SENTENCE = Pattern.compile("(.{1,255}?)(?: \\p{Ll}++){3,}+");

    private final DateOrders dates = new DateOrders();
    /** By the name as it is written. */
    private final Map<String, Sender> senders = new HashMap<>();
    /** The sender of the notice with which an iPhone begins a chat, which is the chat's name. As it is written. */
    private String announcer = "";

    /** Offset of that notice. */
    private long announcement = -1;

    private boolean hasUnsignedNotices;
    private boolean isFirst = true;

    /** Somebody who wrote in the chat. */
    static final class Sender {
        private final String name;
        private final String number;
        private int entries;
        private boolean hasWritten;
        private boolean isNotice;
        private Direction direction = Direction.UNKNOWN;

        Sender(String written) {
            name = Marks.name(written);
            number = PhoneNumbers.international(name);
        }

        /** Whether this is no sender, but the beginning of a notice with a colon. */
        boolean isNotice() {
            return isNotice;
        }

        /** States it as the sender of a message. The sender of a notice has not sent it, so that has no direction. */
        void sign(ChatMessage message, boolean isSystem) {
            message.from(name, isSystem ? "" : number, isSystem ? Direction.UNKNOWN : direction);
        }
    }

    void add(Entry entry) {
        dates.add(entry.header());
        if (isFirst) {
            findAnnouncer(entry);
        }
        isFirst = false;
        int end = senderEnd(entry);
        hasUnsignedNotices |= end < 0;
        if (end > 0 && senders.size() < MAX_SENDERS) {
            Sender sender = senders.computeIfAbsent(entry.text().substring(0, end), Sender::new);
            sender.entries++;
            sender.hasWritten =
                    sender.hasWritten || body(entry, end, _ -> false).kind() != Body.Kind.NOTICE;
        }
    }

    private void findAnnouncer(Entry entry) {
        int mark = entry.text().indexOf(": " + Marks.LEFT_TO_RIGHT);
        int end = mark < 0 ? entry.senderEnd() : mark;
        if (end > 0 && entry.header().style().isIphone() && entry.text().lastIndexOf('\n', end) < 0) {
            Body notice = Body.notice(entry.message(end));
            if (notice.isEncryptionNotice()
                    && (mark > 0 || notice.text().length() > Wording.SHORTEST_ENCRYPTION_NOTICE)) {
                announcer = entry.text().substring(0, end);
                announcement = entry.offset();
            }
        }
    }

    /**
     * The body of an entry with a sender.
     *
     * @param files whether the export has a file of this name
     */
    Body body(Entry entry, int senderEnd, Predicate<String> files) {
        String message = entry.message(senderEnd);
        return entry.offset() == announcement ? Body.notice(message) : Body.of(message, entry.header(), files);
    }

    /** Whether its notices have a sender. If they have none, a direction mark before a sender's text means nothing. */
    boolean hasSignedNotices() {
        return !hasUnsignedNotices || !announcer.isEmpty();
    }

    /** Index of the colon after the sender, or -1. The name of the chat may contain one itself. */
    int senderEnd(Entry entry) {
        boolean isAnnouncer = !announcer.isEmpty()
                && entry.text().startsWith(announcer)
                && entry.text().startsWith(": ", announcer.length());
        return isAnnouncer ? announcer.length() : entry.senderEnd();
    }

    Sender sender(String written) {
        Sender known = senders.get(written);
        return known == null ? new Sender(written) : known;
    }

    DateOrders dates() {
        return dates;
    }

    /** The chat, after all entries were added. Tells the sink if it has no name. */
    Conversation conversation(Content content, Sink sink) {
        findNotices();
        SortedSet<String> writers = senders.values().stream()
                .filter(sender -> sender.hasWritten && !sender.isNotice)
                .map(sender -> sender.name)
                .collect(Collectors.toCollection(TreeSet::new));
        var known = new HashSet<>(writers);
        known.add(Marks.name(announcer));
        String inPath = ChatName.of(content, known);
        String name = inPath.isEmpty() ? Marks.name(announcer) : inPath;
        if (name.isEmpty()) {
            sink.assumed(
                    "The file name does not say which chat this is, so its senders identify it. Import exports under"
                            + " their original names to have them joined reliably.");
            String title = writers.stream().limit(TITLE_SENDERS).collect(Collectors.joining(", "));
            List<String> pair = writers.size() == 2 ? List.copyOf(writers) : List.of();
            return new Conversation(
                    "senders:" + new Sha256().add(String.join("\n", writers)).id(),
                    writers.size() > TITLE_SENDERS ? title + ", …" : title,
                    List.of(),
                    pair);
        }
        return named(name, writers);
    }

    private Conversation named(String name, Set<String> writers) {
        String number = PhoneNumbers.international(name);
        List<String> others = writers.size() > 2
                ? List.of()
                : writers.stream().filter(writer -> ChatName.isOf(name, writer)).toList();
        boolean isPair = others.size() == 1 || (!number.isEmpty() && writers.size() == 1);
        if (isPair) {
            senders.values().forEach(sender -> sender.direction = Direction.of(!others.contains(sender.name)));
        }
        return new Conversation(
                "name:" + (number.isEmpty() ? name : number),
                name,
                number.isEmpty() ? List.of() : List.of(number),
                isPair ? List.of(others.isEmpty() ? name : others.getFirst(), number) : List.of());
    }

    /** Finds notices such as {@code Alice changed the description to: text}, which look like a rare sender. */
    private void findNotices() {
        Set<String> names = senders.values().stream().map(sender -> sender.name).collect(Collectors.toSet());
        for (Sender sender : senders.values()) {
            Matcher sentence = SENTENCE.matcher(sender.name);
            sender.isNotice = sender.entries <= 2
                    && sentence.matches()
                    && (names.contains(sentence.group(1)) || sentence.group(1).equals("You"));
        }
    }
}
