package datapunk.lake.formats.imessage;

import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.chat.PhoneNumbers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Joins the rows of the table of chats into the conversations that Messages shows.
 *
 * <p>The database has a row for each service and filter of a conversation. Rows between two people are joined by their
 * address. A group gets a new identifier when it changes its service, so groups with the same members and the same name,
 * or none, are joined if they use more than one service. The oldest gives its key to all, which therefore survives the
 * next change. For example, the unnamed groups {@code SMS;+;chat44100} and {@code RCS;+;chat92730} of Ada and Ben both
 * become {@code chat44100}, but their group "Hiking" stays apart.
 */
final class Chats {
    private static final int GROUP_STYLE = 43;

    /** What the SMS filter appends to a sender, such as {@code (smsft_fi)}. */
    private static final Pattern FILTER = Pattern.compile("(?i) ?\\((?:smsf\\w{1,10}|filtered)\\)");

    private final Map<Long, Chat> byRow = new HashMap<>();
    private final Map<Likeness, List<Group>> groups = new HashMap<>();

    /** The first row that has the key of a group. */
    private final Map<String, Long> firstRows = new HashMap<>();

    /** The key of the older group that a group continues. */
    private final Map<String, String> continued = new HashMap<>();

    /**
     * A row of the table of chats.
     *
     * @param ownKey the key that it has without being joined
     */
    record Chat(Conversation conversation, String ownKey) {}

    private record Likeness(String name, List<String> members) {}

    private record Group(String key, String service) {}

    /** Adds a row, with the addresses of its members as they are stored. */
    void add(long id, Row row, List<String> handles) {
        String identifier = row.getText("chat_identifier");
        if (row.getNumber("style") != GROUP_STYLE) {
            byRow.put(id, createDirectChat(identifier, handles));
            return;
        }
        List<String> members = listAddresses(handles, Chats::toAddress);
        String name = row.getText("display_name");
        Chat chat = createGroup(identifier, name.isEmpty() ? String.join(", ", members) : name, members);
        byRow.put(id, chat);
        firstRows.merge(chat.ownKey(), id, Math::min);
        if (!members.isEmpty()) {
            groups.computeIfAbsent(new Likeness(name, members), _ -> new ArrayList<>(1))
                    .add(new Group(chat.ownKey(), row.getText("service_name")));
        }
    }

    /** Joins the groups. Call it after the last row. */
    void joinGroups() {
        Comparator<String> byAge = Comparator.comparing(key -> firstRows.getOrDefault(key, Long.MAX_VALUE));
        for (List<Group> alike : groups.values()) {
            if (alike.stream().map(Group::service).distinct().count() > 1) {
                List<String> keys = alike.stream()
                        .map(group -> findOldest(group.key()))
                        .distinct()
                        .sorted(byAge)
                        .toList();
                keys.stream().skip(1).forEach(key -> continued.put(key, keys.getFirst()));
            }
        }
        byRow.replaceAll((_, chat) -> join(chat));
    }

    Optional<Chat> find(long id) {
        return Optional.ofNullable(byRow.get(id));
    }

    /** The chat of a message that no row lists, from the identifier of its group or else from its stored address. */
    Chat infer(String room, String handle) {
        return room.isEmpty() ? createDirectChat(handle, List.of()) : join(createGroup(room, "", List.of()));
    }

    /** The phone number or email address in a stored one. */
    static String toAddress(String handle) {
        return normalise(handle.contains("(") ? FILTER.matcher(handle).replaceAll("") : handle);
    }

    private Chat join(Chat chat) {
        Conversation own = chat.conversation();
        return new Chat(
                new Conversation(findOldest(own.key()), own.title(), own.addresses(), own.members()), chat.ownKey());
    }

    private String findOldest(String key) {
        String oldest = key;
        for (String older = continued.get(key); older != null; older = continued.get(older)) {
            oldest = older;
        }
        return oldest;
    }

    private static Chat createGroup(String identifier, String title, List<String> members) {
        String key = "id:group:" + identifier;
        return new Chat(new Conversation(key, title, members, List.of()), key);
    }

    private static Chat createDirectChat(String identifier, List<String> handles) {
        String address = chooseAddress(identifier, handles, Chats::toAddress);
        List<String> other = address.isEmpty() ? List.of() : List.of(address);
        return new Chat(
                new Conversation("id:" + address, address, other, other),
                "id:" + chooseAddress(identifier, handles, Chats::normalise));
    }

    private static String chooseAddress(String identifier, List<String> handles, UnaryOperator<String> toAddress) {
        List<String> addresses = listAddresses(handles, toAddress);
        return addresses.size() == 1 ? addresses.getFirst() : toAddress.apply(identifier);
    }

    private static List<String> listAddresses(List<String> handles, UnaryOperator<String> toAddress) {
        return handles.stream()
                .map(toAddress)
                .filter(address -> !address.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private static String normalise(String address) {
        String number = PhoneNumbers.digits(address);
        return number.isEmpty() ? address.toLowerCase(Locale.ROOT) : number;
    }
}
