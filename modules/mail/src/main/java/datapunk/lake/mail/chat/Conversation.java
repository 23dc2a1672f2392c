package datapunk.lake.mail.chat;

import datapunk.lake.bus.store.PersonId;
import datapunk.lake.mail.query.AddressBook;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A conversation, as its last message describes it. */
record Conversation(UUID id, String service, String title, List<String> people, ChatMessage last) {
    /** Reads a row of {@code conversations.sql}. */
    static Conversation of(Row row) {
        ChatMessage last = ChatMessage.of(row);
        return new Conversation(
                row.getUUID(8),
                Objects.requireNonNullElse(ChatMessage.text(last.attributes(), "service"), row.getString(9)),
                Objects.requireNonNullElse(row.getString(10), ""),
                List.of(row.getArrayOfStrings(11)),
                last);
    }

    /** The phone numbers and email addresses of the other side. */
    List<String> addresses() {
        return last.list("addresses", String.class);
    }

    /** The names in its last message, unless a phone number or an email address identifies the other side. */
    List<String> listNames() {
        return Stream.concat(
                                addresses().stream(),
                                Stream.ofNullable(ChatMessage.text(last.attributes(), "senderAddress")))
                        .anyMatch(address -> PersonId.parseAddress(address).isPresent())
                ? List.of()
                : people;
    }

    /** The zone in which its stored times show the clock of a viewer. */
    ZoneId zoneFor(ZoneId viewer) {
        return last.isWallClock() ? ZoneId.of("UTC") : viewer;
    }

    /** The ID and name of the contact, if it is with one person. */
    Optional<JsonObject> contact(AddressBook contacts) {
        List<String> addresses = addresses();
        return addresses.size() == 1 ? contacts.describe(addresses.getFirst()) : Optional.empty();
    }

    /** What a query is compared with. */
    String searchText(AddressBook contacts) {
        return String.join(
                "\n",
                title,
                contact(contacts).map(one -> one.getString("name")).orElse(""),
                String.join("\n", addresses()));
    }

    JsonObject json(AddressBook contacts) {
        return new JsonObject()
                .put("id", id.toString())
                .put("service", service)
                .put("title", title)
                .put("addresses", new JsonArray(addresses()))
                .put("contact", contact(contacts).orElse(null))
                .put("last", last.json(contacts, Map.of()));
    }
}
