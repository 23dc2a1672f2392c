package datapunk.lake.mail.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.mail.MailApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.mail.header.Mailbox;
import datapunk.lake.mail.query.Contact.Card;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Reads contacts and the appointments shared with them. Calls block, and return texts that are not yet masked. */
public final class People {
    private final Queries queries;

    /** Reads from this pool. */
    public People(Pool pool) {
        this.queries = new Queries(pool, People.class);
    }

    /** A page of contacts, by name. */
    public JsonObject list(MailApi.ListPeople request) {
        List<String> words = List.of(Contact.fold(request.query()).split("\\s+", -1));
        List<Contact> found = Contact.merge(cards(request.owner(), List.of())).stream()
                .filter(contact -> request.query().isEmpty() || contact.matches(words))
                .map(contact -> Map.entry(Contact.fold(contact.name()), contact))
                .sorted(Comparator.comparing((Map.Entry<String, Contact> entry) ->
                                entry.getKey().isEmpty())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getValue)
                .toList();
        List<JsonObject> page = found.stream()
                .skip(request.offset())
                .limit(request.limit())
                .map(People::summary)
                .toList();
        return new JsonObject().put("people", new JsonArray(page)).put("total", found.size());
    }

    /** A contact, or an address that no contact has, with a page of appointments. */
    public JsonObject read(MailApi.ReadPerson request) {
        Optional<Contact> contact = find(request.owner(), request.person());
        List<String> addresses = addresses(contact, request.person());
        List<UUID> ids = contact.stream()
                .flatMap(found -> found.cards().stream())
                .map(Card::id)
                .toList();
        List<Card> cards = ids.isEmpty()
                ? List.of()
                : cards(request.owner(), ids).stream()
                        .filter(card -> ids.contains(card.id()))
                        .sorted(Comparator.comparingInt(card -> ids.indexOf(card.id())))
                        .toList();
        List<Row> appointments = queries.list(
                        "appointments",
                        row -> row,
                        request.owner().shard(),
                        addresses.toArray(String[]::new),
                        request.offset(),
                        request.limit())
                .await();
        return new JsonObject()
                .put("id", contact.map(Contact::id).orElse(null))
                .put("name", contact.map(Contact::name).orElse(""))
                .put("addresses", new JsonArray(addresses))
                .put("cards", new JsonArray(cards.stream().map(People::card).toList()))
                .put(
                        "appointments",
                        new JsonArray(
                                appointments.stream().map(People::appointment).toList()))
                .put(
                        "moreAppointments",
                        !appointments.isEmpty()
                                && appointments.getFirst().getLong(7) > (long) request.offset() + request.limit());
    }

    /** The addresses of a contact, or the given address alone. */
    List<String> addresses(Owner owner, String person) {
        return addresses(ItemId.parse(person).flatMap(_ -> find(owner, person)), person);
    }

    private static List<String> addresses(Optional<Contact> contact, String person) {
        return contact.map(Contact::addresses).orElseGet(() -> List.of(person.toLowerCase(Locale.ROOT)));
    }

    /** The contact with this ID or address. Only an unknown ID is a fault. */
    private Optional<Contact> find(Owner owner, String person) {
        Optional<UUID> id = ItemId.parse(person).map(ItemId::item);
        String address = Mailbox.parse(person).address();
        Optional<Contact> found = Contact.merge(cards(owner, List.of())).stream()
                .filter(contact -> id.isPresent()
                        ? contact.cards().stream().anyMatch(card -> card.id().equals(id.get()))
                        : contact.addresses().contains(address))
                .findFirst();
        if (found.isEmpty() && id.isPresent()) {
            throw Fault.missing("contact-unknown", "Contact not found. It may have been removed.")
                    .exception();
        }
        return found;
    }

    private List<Card> cards(Owner owner, List<UUID> complete) {
        return queries.list(
                        "contacts",
                        row -> new Card(
                                row.getUUID(0),
                                row.getString(1),
                                row.getString(2),
                                List.of(row.getArrayOfStrings(3)),
                                List.of(row.getArrayOfStrings(4)),
                                row.getString(5)),
                        owner.shard(),
                        complete.toArray(UUID[]::new))
                .await();
    }

    private static JsonObject summary(Contact contact) {
        return new JsonObject()
                .put("id", contact.id())
                .put("name", contact.name())
                .put("addresses", new JsonArray(contact.addresses()));
    }

    private static JsonObject card(Card card) {
        return new JsonObject()
                .put("id", new ItemId(ItemId.NO_TIME, card.id()).text())
                .put("name", card.name())
                .put("text", card.text())
                .put(
                        "links",
                        new JsonArray(card.links().stream()
                                .map(link -> new JsonObject().put("url", link))
                                .toList()))
                .put("source", card.source());
    }

    private static JsonObject appointment(Row row) {
        ItemId id = StoredEmail.idOf(row);
        return new JsonObject()
                .put("id", id.text())
                .put("time", StoredEmail.isoTime(id))
                .put("title", row.getString(2))
                .put("allDay", row.getBoolean(3))
                .put("floating", row.getBoolean(4))
                .put("repeats", row.getBoolean(5))
                .put("cancelled", row.getBoolean(6));
    }
}
