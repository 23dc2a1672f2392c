package datapunk.lake.search.index;

import datapunk.lake.bus.store.PersonId;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.Participant.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the participants of one record. Spam, drafts and the notices of chat services have none. */
final class ParticipantReader {
    private static final Set<String> SENT = Set.of("Sent", "Gesendet");
    private static final Set<String> NO_CONTACT = Set.of("Spam", "Drafts", "Draft", "Entwürfe");
    private static final Pattern SERVICE = Pattern.compile("[a-z][a-z0-9._-]{0,99}");
    private static final Pattern AROUND_ADDRESS = Pattern.compile("[\\s<>\\[\\]\",;:?]+");

    private final FeedItem item;
    private final List<String> people;
    private final List<Participant> found = new ArrayList<>();

    private ParticipantReader(FeedItem item) {
        this.item = item;
        this.people = item.texts().people();
    }

    static List<Participant> read(FeedItem item) {
        var reader = new ParticipantReader(item);
        switch (item.kind()) {
            case MESSAGE -> reader.addEmail();
            case CHAT, CALL -> reader.addChat();
            case EVENT ->
                reader.people.forEach(person -> reader.addMailbox(
                        item.tags().isCancelled() ? Role.ABSENT : Role.PRESENT, Participant.CALENDAR, person));
            case MEDIA -> reader.people.forEach(name -> reader.add(Role.PRESENT, Participant.PHOTOS, name, ""));
            default -> {}
        }
        return reader.found;
    }

    /** An email lists its author, the agent in its {@code Sender} header if it has one, and then its recipients. */
    private void addEmail() {
        if (!item.feed().equals("mail")
                || !Collections.disjoint(NO_CONTACT, item.tags().labels())) {
            return;
        }
        List<String> lists =
                splitAddresses(String.join(" ", get("list-post"), get("x-beenthere"), get("mailing-list")));
        for (int i = 0; i < people.size(); i++) {
            String address = extractAddress(people.get(i)).toLowerCase(Locale.ROOT);
            if (i == 0 && !get("from").isEmpty()) {
                addMailbox(classifySender(address, lists), Participant.EMAIL, people.get(i));
            } else if (lists.stream().anyMatch(list -> hasSameLocalPart(list, address))) {
                addMailbox(Role.MAILING_LIST, Participant.EMAIL, people.get(i));
            } else if (i != 1 || !splitAddresses(get("sender")).contains(address)) {
                addMailbox(Role.RECIPIENT, Participant.EMAIL, people.get(i));
            }
        }
    }

    /** A list often has its address at several hosts. */
    private static boolean hasSameLocalPart(String list, String address) {
        return address.startsWith(list.substring(0, list.indexOf('@') + 1));
    }

    /** Discussion lists have the headers of newsletters too, but people write their posts. */
    private Role classifySender(String address, List<String> lists) {
        if (!Collections.disjoint(SENT, item.tags().labels())) {
            return Role.USER;
        }
        if (lists.contains(address)) {
            return Role.BULK_SENDER;
        }
        boolean isBulk = !get("list-unsubscribe").isEmpty() || get("precedence").equalsIgnoreCase("bulk");
        return isBulk && lists.isEmpty() && get("in-reply-to").isEmpty() ? Role.BULK_SENDER : Role.SENDER;
    }

    /** A message lists its sender and, unless it is in a group, the name and number of the chat's partner. */
    private void addChat() {
        if (!get("system").isEmpty() && item.kind() == ObservationKind.CHAT) {
            return;
        }
        String service = SERVICE.matcher(get("service")).matches() ? get("service") : item.feed();
        String sender = get("sender");
        String senderAddress = get("senderaddress");
        String name = "";
        String address = "";
        for (String person : people) {
            if (get("addresses").contains('"' + person + '"')) {
                address = person;
            } else if (!person.equals(sender) && !person.equals(senderAddress)) {
                name = person;
            }
        }
        switch (get("direction")) {
            case "in" -> {
                // Telegram may name a chat by the first name, and its sender in full.
                add(Role.SENDER, service, sender, senderAddress.isEmpty() ? address : senderAddress);
                if (!name.isEmpty()) {
                    add(Role.SENDER, service, name, address);
                }
            }
            case "out" -> {
                add(Role.USER, service, sender, "");
                add(Role.RECIPIENT_FROM_USER, service, name, address);
            }
            default -> {
                add(Role.SENDER, service, sender, senderAddress);
                add(Role.RECIPIENT, service, name, address);
            }
        }
    }

    private void addMailbox(Role role, String source, String mailbox) {
        String address = extractAddress(mailbox);
        String name = address.length() == mailbox.length() ? "" : mailbox.substring(0, mailbox.lastIndexOf('<'));
        if (address.contains("@")) {
            add(role, source, name, address);
        } else if (source.equals(Participant.CALENDAR)) {
            add(role, source, name, "");
        }
    }

    private void add(Role role, String source, String name, String address) {
        Optional<PersonId> addressed = PersonId.parseAddress(address);
        String shown = (name.isBlank() && addressed.isEmpty() ? address : name).strip();
        addressed
                .or(() -> PersonId.parse(source + ":" + shown))
                .ifPresent(alias -> found.add(
                        new Participant(role, source, alias, shown.length() > PersonId.MAX_LENGTH ? "" : shown)));
    }

    private String get(String attribute) {
        return item.tags().envelope().getOrDefault(attribute, "");
    }

    private static String extractAddress(String mailbox) {
        int open = mailbox.endsWith(">") ? mailbox.lastIndexOf('<') : -1;
        return open < 0
                ? mailbox
                : mailbox.substring(open + 1, mailbox.length() - 1).strip();
    }

    private static List<String> splitAddresses(String header) {
        return AROUND_ADDRESS
                .splitAsStream(header.toLowerCase(Locale.ROOT))
                .filter(word -> word.contains("@"))
                .toList();
    }
}
