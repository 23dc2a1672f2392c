package datapunk.lake.mail.query;

import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Links phone numbers and email addresses to contacts, never by name. For one request; not thread-safe. */
public final class AddressBook {
    private final Directory directory;
    private final Map<String, List<Contact>> found = new HashMap<>();

    AddressBook(Directory directory) {
        this.directory = directory;
    }

    /** The ID and name of the contact with an address, unless several contacts share it. */
    public Optional<JsonObject> describe(String address) {
        List<Contact> contacts = find(address);
        return contacts.size() == 1
                ? Optional.of(JsonObject.of(
                        "id",
                        contacts.getFirst().id(),
                        "name",
                        contacts.getFirst().name()))
                : Optional.empty();
    }

    private List<Contact> find(String address) {
        return found.computeIfAbsent(
                address,
                _ -> PhoneNumber.parse(address)
                        .map(directory::findByPhone)
                        .orElseGet(() -> directory.findByAddress(address.toLowerCase(Locale.ROOT)).stream()
                                .toList()));
    }
}
