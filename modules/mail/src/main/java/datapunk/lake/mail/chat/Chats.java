package datapunk.lake.mail.chat;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.mail.ChatApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.mail.query.AddressBook;
import datapunk.lake.mail.query.People;
import datapunk.lake.mail.query.StoredEmail;
import datapunk.lake.model.FormerConversation;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads conversations and pages of their messages. Calls block, and return texts that are not yet masked. */
public final class Chats {
    private static final UUID LOWEST = new UUID(0, 0);
    private static final UUID HIGHEST = new UUID(-1, -1);
    private static final ItemId START = new ItemId(ItemId.FIRST_TIME, LOWEST);
    private static final ItemId END = new ItemId(ItemId.LAST_TIME + 1, LOWEST);

    private static final Fault UNKNOWN_CONVERSATION =
            Fault.missing("conversation-unknown", "Conversation not found. It may have been removed.");
    private static final Fault UNKNOWN_MESSAGE =
            Fault.missing("chat-message-unknown", "Message not found. It may have been removed.");

    private final Queries queries;
    private final People people;

    /** Reads from this pool. */
    public Chats(Pool pool, People people) {
        this.queries = Queries.withinBudget(pool, Chats.class);
        this.people = people;
    }

    /** A message of a page. Its distance is the number of messages from the anchor to it. */
    private record Placed(ChatMessage message, long distance, boolean hasEarlier, boolean hasLater) {
        static Placed of(Row row) {
            return new Placed(ChatMessage.of(row), row.getLong(8), row.getBoolean(9), row.getBoolean(10));
        }
    }

    /** A page of the conversations that match, their number, and the number of all by service. */
    private record Listing(List<Heading> page, long total, Map<String, Long> services) {}

    /** A page of conversations, latest first. */
    public JsonObject list(ChatApi.ListConversations request) {
        Owner owner = request.owner();
        AddressBook contacts = people.readAddressBook(owner);
        Listing listing = queries.list("services", row -> row.getJsonObject(0), owner.shard()).await().stream()
                .findFirst()
                .map(services -> listStored(request, contacts, services))
                .orElseGet(() -> listFromMessages(request, contacts));
        UUID[] ids = listing.page().stream().map(Heading::id).toArray(UUID[]::new);
        var services = new JsonArray();
        new TreeMap<>(listing.services())
                .forEach((service, count) -> services.add(JsonObject.of("service", service, "conversations", count)));
        return new JsonObject()
                .put(
                        "conversations",
                        new JsonArray(readConversations(owner, ids, ids).stream()
                                .map(one -> one.json(contacts))
                                .toList()))
                .put("total", listing.total())
                .put("services", services);
    }

    private Listing listStored(ChatApi.ListConversations request, AddressBook contacts, JsonObject counts) {
        Map<String, Long> services =
                counts.fieldNames().stream().collect(Collectors.toMap(name -> name, counts::getLong));
        ChatApi.Filter filter = request.filter();
        if (!filter.query().isEmpty() || filter.person().isPresent()) {
            return search(request, contacts, readOfPerson(request), services);
        }
        long total = filter.service()
                .map(service -> services.getOrDefault(service, 0L))
                .orElseGet(() ->
                        services.values().stream().mapToLong(Long::longValue).sum());
        return new Listing(
                readHeadings(request, request.offset(), Math.clamp(total - request.offset(), 0, request.limit())),
                total,
                services);
    }

    private List<Heading> readHeadings(ChatApi.ListConversations request, int offset, int limit) {
        return queries.list(
                        "listed",
                        Heading::of,
                        request.owner().shard(),
                        request.filter().service().orElse(null),
                        offset,
                        limit)
                .await();
    }

    /** Reads the last message of every conversation, because the stored list is behind. */
    private Listing listFromMessages(ChatApi.ListConversations request, AddressBook contacts) {
        List<Heading> all = readConversations(request.owner(), new UUID[] {LOWEST}, new UUID[] {HIGHEST}).stream()
                .map(Conversation::heading)
                .toList();
        return search(
                request,
                contacts,
                findPerson(request)
                        .map(person -> all.stream().filter(person::contains).toList())
                        .orElse(all),
                all.stream().collect(Collectors.groupingBy(Heading::service, Collectors.counting())));
    }

    /** Reads the stored conversations of the person, or all if the request names none. */
    private List<Heading> readOfPerson(ChatApi.ListConversations request) {
        return findPerson(request)
                .map(person -> person.readCandidates().stream()
                        .filter(person::contains)
                        .toList())
                .orElseGet(() -> readHeadings(request, 0, Integer.MAX_VALUE));
    }

    private Optional<PersonConversations> findPerson(ChatApi.ListConversations request) {
        return request.filter().person().map(aliases -> new PersonConversations(queries, request.owner(), aliases));
    }

    private static Listing search(
            ChatApi.ListConversations request, AddressBook contacts, List<Heading> all, Map<String, Long> services) {
        ChatApi.Filter filter = request.filter();
        Predicate<String> hasWords = People.containsWords(filter.query());
        List<Heading> found = all.stream()
                .filter(one -> filter.service().map(one.service()::equals).orElse(true))
                .filter(one -> filter.query().isEmpty() || hasWords.test(one.searchText(contacts)))
                .toList();
        return new Listing(
                found.stream().skip(request.offset()).limit(request.limit()).toList(), found.size(), services);
    }

    /** A conversation with its first message and its counts by month. */
    public JsonObject read(ChatApi.ReadConversation request) {
        Owner owner = request.owner();
        UUID id = resolve(owner, request.id());
        Conversation conversation = conversation(owner, id);
        List<Row> months = queries.list(
                        "months",
                        row -> row,
                        owner.shard(),
                        id,
                        conversation.zoneFor(request.zone()).getId())
                .await();
        ChatMessage first = page(owner, id, START, 0, 1).stream()
                .findFirst()
                .orElseThrow(UNKNOWN_CONVERSATION::exception)
                .message();
        AddressBook contacts = people.readAddressBook(owner);
        return conversation
                .json(contacts)
                .put(
                        "messages",
                        months.stream().mapToLong(month -> month.getLong(1)).sum())
                .put(
                        "calls",
                        months.stream().mapToLong(month -> month.getLong(2)).sum())
                .put("first", first.json(contacts, Map.of()))
                .put(
                        "months",
                        new JsonArray(months.stream()
                                .map(month -> JsonObject.of(
                                        "month", month.getString(0), "count", month.getLong(1) + month.getLong(2)))
                                .toList()));
    }

    /** The ID that a conversation has now. It is another one if a reader has joined it with an older conversation. */
    private UUID resolve(Owner owner, UUID id) {
        return queries
                .list("joined", row -> row.getUUID(0), owner.shard(), id, new FormerConversation(id).text())
                .await()
                .stream()
                .findFirst()
                .orElse(id);
    }

    /** A page of messages, oldest first. */
    public JsonObject listMessages(ChatApi.ListMessages asked) {
        var request = new ChatApi.ListMessages(
                asked.owner(), resolve(asked.owner(), asked.conversation()), asked.anchor(), asked.limit());
        Owner owner = request.owner();
        UUID id = request.conversation();
        int limit = request.limit();
        List<Placed> rows = switch (request.anchor()) {
            case ChatApi.Latest _ -> page(owner, id, END, limit, 0);
            case ChatApi.Before(ItemId message) -> pageAt(request, message, limit, 1);
            case ChatApi.After(ItemId message) -> pageAt(request, message, 0, limit + 1);
            case ChatApi.Around(ItemId message) -> pageAt(request, message, limit / 2, limit - limit / 2);
            case ChatApi.OnDate(LocalDate date, ZoneId zone) -> {
                Conversation conversation = conversation(owner, id);
                long start = date.atStartOfDay(conversation.zoneFor(zone))
                        .toInstant()
                        .toEpochMilli();
                ItemId last = conversation.last().id();
                yield page(
                        owner,
                        id,
                        start > last.time() ? last : new ItemId(start, LOWEST),
                        limit / 2,
                        limit - limit / 2);
            }
        };
        if (rows.isEmpty()) {
            throw UNKNOWN_CONVERSATION.exception();
        }
        boolean isBefore = request.anchor() instanceof ChatApi.Before;
        boolean isAfter = request.anchor() instanceof ChatApi.After;
        List<Placed> shown = rows.stream()
                .filter(row -> row.distance() != 0 || !(isBefore || isAfter))
                .toList();
        List<ChatMessage> messages = shown.stream().map(Placed::message).toList();
        AddressBook contacts = people.readAddressBook(owner);
        var files = AttachedFiles.find(queries, owner, request.conversation(), messages);
        return new JsonObject()
                .put(
                        "messages",
                        new JsonArray(messages.stream()
                                .map(one -> one.json(contacts, files))
                                .toList()))
                .put("earlier", isAfter || rows.getFirst().hasEarlier())
                .put("later", isBefore || rows.getLast().hasLater())
                .put("focus", findAnchor(shown).map(ItemId::text).orElse(null));
    }

    /** The conversation of a message, and the ID that the message has there. */
    public JsonObject locate(ChatApi.LocateMessage request) {
        Row found = locate(request.owner(), request.id());
        return JsonObject.of(
                "conversation",
                found.getUUID(2).toString(),
                "id",
                StoredEmail.idOf(found).text());
    }

    private Row locate(Owner owner, ItemId id) {
        if (!id.hasTime()) {
            throw UNKNOWN_MESSAGE.exception();
        }
        return queries.list("locate", row -> row, owner.shard(), id.time(), id.item()).await().stream()
                .findFirst()
                .orElseThrow(UNKNOWN_MESSAGE::exception);
    }

    /** The page at a message. The ID of an entry may have another time than the stored one, and is looked up then. */
    private List<Placed> pageAt(ChatApi.ListMessages request, ItemId message, int before, int after) {
        Owner owner = request.owner();
        List<Placed> rows = message.hasTime() ? page(owner, request.conversation(), message, before, after) : List.of();
        if (findAnchor(rows).equals(Optional.of(message))) {
            return rows;
        }
        conversation(owner, request.conversation());
        ItemId stored = StoredEmail.idOf(locate(owner, message));
        rows = page(owner, request.conversation(), stored, before, after);
        if (!findAnchor(rows).equals(Optional.of(stored))) {
            throw UNKNOWN_MESSAGE.exception();
        }
        return rows;
    }

    private static Optional<ItemId> findAnchor(List<Placed> rows) {
        return rows.stream()
                .filter(row -> row.distance() == 0)
                .map(row -> row.message().id())
                .findFirst();
    }

    private List<Placed> page(Owner owner, UUID conversation, ItemId anchor, int before, int after) {
        return queries.list(
                        "messages",
                        Placed::of,
                        owner.shard(),
                        conversation,
                        anchor.time(),
                        anchor.item(),
                        before,
                        after)
                .await();
    }

    private Conversation conversation(Owner owner, UUID id) {
        UUID[] ids = {id};
        return readConversations(owner, ids, ids).stream().findFirst().orElseThrow(UNKNOWN_CONVERSATION::exception);
    }

    /** Reads the conversations in some ranges of IDs, latest first. */
    private List<Conversation> readConversations(Owner owner, UUID[] from, UUID[] to) {
        return queries.list("conversations", Conversation::of, owner.shard(), from, to).await().stream()
                .sorted(Comparator.comparingLong(
                                (Conversation one) -> one.last().id().time())
                        .reversed())
                .toList();
    }
}
