package datapunk.lake.formats.telegram;

import datapunk.lake.formats.chat.Conversation;
import datapunk.lake.formats.chat.Direction;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.ItemRecord;
import java.util.List;

/** The name, type and ID of a chat. */
final class Chat {
    static final List<String> FIELDS = List.of("name", "type", "id");

    private String name = "";
    private String fullName = "";
    private String type = "";
    private long id;

    void set(String field, JsonTree value) {
        switch (field) {
            case "name" -> name = value.text().orElse("");
            case "type" -> type = value.text().orElse("");
            default -> id = Account.id(value);
        }
    }

    /** Whether its type was read. In the order that Telegram writes, the other fields then come before the messages too. */
    boolean hasType() {
        return !type.isEmpty();
    }

    /** Whether a message may still complete its title. A chat without an ID keeps its name, which identifies it. */
    boolean lacksFullName() {
        return fullName.isEmpty() && id != 0 && type.equals("personal_chat");
    }

    /** A chat has only the first name of the other person, whose messages have the full name. */
    void learnFullName(JsonTree message) {
        if (lacksFullName() && Account.id(message.firstOf("from_id", "actor_id")) == id) {
            fullName = message.firstOf("from", "actor").text().orElse("");
        }
    }

    private boolean isPair() {
        return type.equals("personal_chat") || type.equals("bot_chat");
    }

    /** The ID of a chat of two is that of the other person. */
    Direction direction(long sender, Account account) {
        if (type.equals("saved_messages")) {
            return Direction.OUT;
        }
        if (sender != 0 && account.owner() != 0) {
            return Direction.of(sender == account.owner());
        }
        return sender != 0 && id != 0 && isPair() ? Direction.of(sender != id) : Direction.UNKNOWN;
    }

    /**
     * The conversation.
     *
     * @param first its first message, which identifies a chat with neither an ID nor a name
     */
    Conversation conversation(Account account, JsonTree first) {
        String number = isPair() ? account.number(id) : "";
        String key = id != 0
                ? "id:" + id
                : ItemRecord.key(type, name.isEmpty() ? first.get("id").text().orElse("") : name);
        String title = fullName.contains(name) ? fullName : name;
        return new Conversation(
                key,
                name.isEmpty() && type.equals("saved_messages") ? "Saved Messages" : title,
                number.isEmpty() ? List.of() : List.of(number),
                isPair() ? List.of(title, number) : List.of());
    }
}
