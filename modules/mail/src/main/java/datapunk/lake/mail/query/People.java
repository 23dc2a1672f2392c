package datapunk.lake.mail.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.mail.ContactApi;
import datapunk.lake.bus.mail.MailApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.mail.header.Mailbox;
import datapunk.lake.model.Owner;
import datapunk.lake.model.contact.BirthDate;
import datapunk.lake.model.correction.Correction.LinkPerson;
import datapunk.lake.pg.Queries;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads contacts and the appointments shared with them. Calls block, and return texts that are not yet masked. */
public final class People {
    private static final Fault UNKNOWN =
            Fault.missing("contact-unknown", "Contact not found. It may have been removed.");

    private final Queries queries;
    private final Directories directories;

    /** Reads from this pool. */
    public People(Pool pool, Directories directories) {
        this.directories = directories;
        this.queries = Queries.withinBudget(pool, People.class);
    }

    /** The contacts by their phone numbers and email addresses. */
    public AddressBook readAddressBook(Owner owner) {
        return new AddressBook(directories.read(owner));
    }

    /** The contacts, the user's links between people, and the birthday that the user has set. */
    public ContactApi.Contacts readContacts(Owner owner) {
        List<LinkPerson> links = queries.list(
                        "person_links",
                        row -> new LinkPerson(row.getString(0), row.getString(1), row.getBoolean(2)),
                        owner.shard())
                .await();
        Optional<BirthDate> birthday =
                queries.list("own_birthday", row -> row.getString(0), owner.shard()).await().stream()
                        .findFirst()
                        .flatMap(BirthDate::parse);
        return new ContactApi.Contacts(new DirectoryIndex(directories.read(owner)), links, birthday);
    }

    /** Accepts the texts that contain all words of a query, in any case and with any accents. */
    public static Predicate<String> containsWords(String query) {
        String[] words = Directory.words(query);
        return text -> Directory.containsAll(Contact.fold(text), words);
    }

    /** A contact, or an address that no contact has, with a page of appointments. */
    public JsonObject read(MailApi.ReadPerson request) {
        Optional<Contact> contact = find(request.owner(), request.person());
        List<String> addresses = contact.map(Contact::addresses)
                .orElseGet(() -> List.of(request.person().toLowerCase(Locale.ROOT)));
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
                .put("cards", new JsonArray(contact.map(People::cards).orElse(List.of())))
                .put(
                        "appointments",
                        new JsonArray(
                                appointments.stream().map(People::appointment).toList()))
                .put(
                        "moreAppointments",
                        !appointments.isEmpty()
                                && appointments.getFirst().getLong(7) > (long) request.offset() + request.limit());
    }

    /** The contact with this ID or address. Only an unknown ID is a fault. */
    private Optional<Contact> find(Owner owner, String person) {
        Optional<UUID> id = ItemId.parse(person).map(ItemId::item);
        Directory directory = directories.read(owner);
        Optional<Contact> found = id.isPresent()
                ? directory.findByCard(id.get())
                : directory.findByAddress(Mailbox.parse(person).address());
        if (found.isEmpty() && id.isPresent()) {
            throw UNKNOWN.exception();
        }
        return found;
    }

    /** One card for all versions of an item. Versions that no revision puts in order are all current. */
    private static List<JsonObject> cards(Contact contact) {
        Map<UUID, Card> firsts = new LinkedHashMap<>();
        contact.versions().forEach(card -> firsts.putIfAbsent(card.id(), card));
        Map<UUID, List<Card>> current = contact.cards().stream().collect(Collectors.groupingBy(Card::id));
        Map<UUID, List<Card>> outdated = contact.outdated().stream().collect(Collectors.groupingBy(Card::id));
        return firsts.values().stream()
                .map(card -> card(
                        card, current.getOrDefault(card.id(), List.of()), outdated.getOrDefault(card.id(), List.of())))
                .toList();
    }

    private static JsonObject card(Card card, List<Card> current, List<Card> outdated) {
        Set<String> seen = new HashSet<>();
        return new JsonObject()
                .put("id", new ItemId(ItemId.NO_TIME, card.id()).text())
                .put("name", card.name())
                .put("text", joinNewLines(current, seen))
                .put("earlierText", joinNewLines(outdated, seen))
                .put(
                        "links",
                        new JsonArray(current.stream()
                                .flatMap(version -> version.links().stream())
                                .distinct()
                                .map(link -> new JsonObject().put("url", link))
                                .toList()))
                .put("source", card.source());
    }

    /** The lines of these versions that no version before them has. Adds them to {@code seen}. */
    private static String joinNewLines(List<Card> versions, Set<String> seen) {
        List<String> lines = new ArrayList<>();
        for (Card version : versions) {
            version.text().lines().filter(line -> !seen.contains(line)).forEach(lines::add);
            seen.addAll(lines);
        }
        return String.join("\n", lines);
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
