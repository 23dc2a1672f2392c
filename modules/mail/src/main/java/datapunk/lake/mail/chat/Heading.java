package datapunk.lake.mail.chat;

import datapunk.lake.bus.store.PersonId;
import datapunk.lake.mail.query.AddressBook;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** What the list of conversations is filtered by. The attributes include the addresses of the last message. */
record Heading(UUID id, String service, String title, List<String> people, JsonObject attributes) {
    /** Reads a row of {@code listed.sql}. */
    static Heading of(Row row) {
        return new Heading(
                row.getUUID(0),
                row.getString(1),
                row.getString(2),
                List.of(row.getArrayOfStrings(3)),
                row.getJsonObject(4));
    }

    /** The phone numbers and email addresses of the other side. */
    List<String> addresses() {
        return ChatMessage.list(attributes, "addresses", String.class);
    }

    /** The names in its last message, unless a phone number or an email address identifies the other side. */
    List<String> listNames() {
        return Stream.concat(addresses().stream(), Stream.ofNullable(ChatMessage.text(attributes, "senderAddress")))
                        .anyMatch(address -> PersonId.parseAddress(address).isPresent())
                ? List.of()
                : people;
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
}
