package datapunk.lake.formats.twitter;

import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.chat.Direction;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonTree;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What all direct messages of a file say about their conversations. The ID of a conversation of two is the IDs of both
 * accounts, so the owner is the only account that is in all of them.
 */
final class Conversations {
    static final String ID = ".dmConversation.conversationId";
    static final String MESSAGES = ".dmConversation.messages";
    static final Set<String> NAMES = Set.of("", ID, MESSAGES);

    private static final int MAX_GROUPS = 10_000;
    private static final int MAX_LENGTH = 200;

    private record Name(long since, String text) {}

    private final Map<String, Name> groupNames = new HashMap<>();
    private @Nullable Set<String> inAll;
    private String current = "";

    void add(JsonElement element) {
        if (element.name().equals(ID)) {
            current = element.tree().text().orElse("");
            List<String> pair = pair(current);
            if (!pair.isEmpty()) {
                inAll = inAll == null ? new HashSet<>(pair) : inAll;
                inAll.retainAll(pair);
            }
        }
        JsonTree update = element.tree().get("conversationNameUpdate");
        String name = update.get("name").text().orElse("");
        boolean fits = groupNames.size() < MAX_GROUPS && name.length() + current.length() <= MAX_LENGTH;
        if (!name.isEmpty() && fits) {
            long since = TimestampParser.millis(update.get("createdAt").text().orElse(""))
                    .orElse(0);
            groupNames.merge(current, new Name(since, name), (a, b) -> a.since() >= b.since() ? a : b);
        }
    }

    /** Sets the owner's account, after all messages were added. */
    void setOwner(String account) {
        inAll = new HashSet<>(Set.of(account));
    }

    /** The conversation with this ID. It is named after the other account, or has the latest name of the group. */
    Conversation get(String id) {
        List<String> pair = pair(id);
        List<String> others = pair.stream().filter(one -> !isOwner(one)).toList();
        Name name = groupNames.get(id);
        String title = name != null ? name.text() : others.isEmpty() ? id : String.join(", ", others);
        return new Conversation(id, title, List.of(), others);
    }

    Direction direction(String sender) {
        return inAll == null || inAll.size() != 1 || sender.isEmpty()
                ? Direction.UNKNOWN
                : Direction.of(isOwner(sender));
    }

    private boolean isOwner(String account) {
        return inAll != null && inAll.size() == 1 && inAll.contains(account);
    }

    private static List<String> pair(String id) {
        int dash = id.indexOf('-');
        return dash < 0 ? List.of() : List.of(id.substring(0, dash), id.substring(dash + 1));
    }
}
