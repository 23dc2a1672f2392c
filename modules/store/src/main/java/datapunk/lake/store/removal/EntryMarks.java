package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.ItemDays;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Finds the stored items of entries and marks them as removed. The number of statements does not grow with the entries. */
public final class EntryMarks {
    private final Connection connection;
    private final Statements statements;
    private final int shard;

    /** A stored item, and the entry that it is removed with. */
    private record Claim(ItemId entry, Part part) {}

    /** Works on the entries of one account. */
    public EntryMarks(Connection connection, int shard) {
        this.connection = connection;
        this.statements = new Statements(connection, EntryMarks.class);
        this.shard = shard;
    }

    static String[] toTexts(Collection<ItemId> entries) {
        return entries.stream().map(ItemId::text).toArray(String[]::new);
    }

    /**
     * Marks entries, each given with the IDs of its items, and returns their stored items with their entries. Repeating
     * it has no effect.
     *
     * @param sharesContexts whether most messages leave it to a neighbour to identify their conversation, which keeps
     *     the marks of thousands small
     */
    Map<Part, ItemId> add(Map<ItemId, List<ItemId>> entries, boolean deleted, boolean sharesContexts)
            throws SQLException {
        Map<Part, ItemId> parts = new LinkedHashMap<>();
        List<Claim> own = findOwn(entries);
        own.forEach(claim -> parts.put(claim.part(), claim.entry()));
        findReplaced(own).forEach(claim -> parts.putIfAbsent(claim.part(), claim.entry()));
        findOfEmails(own, deleted).forEach(claim -> parts.putIfAbsent(claim.part(), claim.entry()));
        Set<ItemId> withCopies = addCopies(own, parts);
        write(parts, deleted, sharesContexts ? findContextSharers(parts.keySet()) : Set.of());
        for (ItemId entry : withCopies) {
            new DocumentCopies(statements, shard).extendMarks(entry.text());
        }
        markConversations(entries.keySet(), Set.copyOf(parts.values()));
        if (deleted) {
            statements.update("mark_deleted", shard, toTexts(entries.keySet()));
        }
        return parts;
    }

    /** Marks some files as deleted parts of entries. */
    void addDeleted(Map<Part, ItemId> files) throws SQLException {
        write(files, true, Set.of());
        statements.update("mark_deleted", shard, toTexts(files.values()));
    }

    /** Finds the hidden items of some entries. */
    List<Part> findHidden(Collection<ItemId> entries) throws SQLException {
        return Part.read(statements, "hidden_parts", toTexts(entries), shard);
    }

    /** Finds the readings that have the stored items of some entries. */
    public Set<UUID> findReadings(Map<ItemId, List<ItemId>> entries) throws SQLException {
        Set<UUID> all = new HashSet<>();
        readReadings(findOwn(entries).stream().map(Claim::part).toList())
                .values()
                .forEach(all::addAll);
        return all;
    }

    private List<Claim> findOwn(Map<ItemId, List<ItemId>> entries) throws SQLException {
        List<ItemId> owners = new ArrayList<>();
        List<ItemId> items = new ArrayList<>();
        entries.forEach((entry, ids) -> ids.forEach(id -> {
            owners.add(entry);
            items.add(id.hasTime() ? id : new ItemId(Long.MIN_VALUE, id.item()));
        }));
        List<ItemId> asked = List.copyOf(entries.keySet());
        List<Claim> claims = read(asked, "hidden_parts", toTexts(asked), shard);
        int[] days = items.stream().mapToInt(item -> ItemDays.day(item.time())).toArray();
        claims.addAll(read(owners, "parts", shard, listIds(items), listTimes(items), days));
        return claims;
    }

    private List<Claim> findReplaced(List<Claim> claims) throws SQLException {
        List<ItemId> items =
                claims.stream().map(claim -> claim.part().storedId()).toList();
        long[] streams =
                claims.stream().mapToLong(claim -> claim.part().stream().id()).toArray();
        return read(listEntries(claims), "replaced_parts", shard, streams, listIds(items), listTimes(items));
    }

    private List<Claim> findOfEmails(List<Claim> claims, boolean deleted) throws SQLException {
        List<Claim> emails = claims.stream()
                .filter(claim -> claim.part().stream().kind() == ObservationKind.MESSAGE)
                .toList();
        List<ItemId> items =
                emails.stream().map(claim -> claim.part().storedId()).toList();
        return emails.isEmpty()
                ? List.of()
                : read(listEntries(emails), "email_parts", listIds(items), listTimes(items), shard, deleted);
    }

    /** The first entry with a document takes all its copies. Returns the entries that have any. */
    private Set<ItemId> addCopies(List<Claim> claims, Map<Part, ItemId> parts) throws SQLException {
        Set<ItemId> withCopies = new HashSet<>();
        Set<UUID> taken = new HashSet<>();
        for (Claim claim : claims) {
            if (!taken.contains(claim.part().id())) {
                for (Part copy : new DocumentCopies(statements, shard).find(List.of(claim.part()))) {
                    parts.put(copy, claim.entry());
                    taken.add(copy.id());
                    withCopies.add(claim.entry());
                }
            }
        }
        return withCopies;
    }

    /** An ID without a time that has no items may be that of a conversation. */
    private void markConversations(Set<ItemId> entries, Set<ItemId> withItems) throws SQLException {
        var conversations = new ConversationMarks(statements, shard);
        for (ItemId entry : entries) {
            Optional<Part> last = entry.hasTime() || withItems.contains(entry)
                    ? Optional.empty()
                    : conversations.findLast(entry.item());
            if (last.isPresent()) {
                Set<UUID> readings = readReadings(List.of(last.get())).getOrDefault(last.get(), Set.of());
                conversations.mark(entry, last.get(), readings.toArray(UUID[]::new));
            }
        }
    }

    private Set<UUID> findContextSharers(Set<Part> parts) throws SQLException {
        List<Part> messages = parts.stream().filter(Part::isMessage).toList();
        List<ItemId> items = messages.stream().map(Part::storedId).toList();
        int[] streams =
                messages.stream().mapToInt(part -> (int) part.stream().id()).toArray();
        return Set.copyOf(
                statements.queryList("context_sharers", UUID.class, streams, listIds(items), listTimes(items), shard));
    }

    /** A mark names the readings whose options may have decided the ID or time of its item. Those of a file never do. */
    private void write(Map<Part, ItemId> parts, boolean deleted, Set<UUID> contextSharers) throws SQLException {
        Map<Part, Set<UUID>> readings = readReadings(parts.keySet().stream()
                .filter(part -> part.stream().kind() != ObservationKind.MEDIA
                        && part.stream().kind() != ObservationKind.DOCUMENT)
                .toList());
        Map<Stream, Map<ItemId, Part>> byStream = new HashMap<>();
        // The versions of an item can be several parts, which share a mark.
        for (Part part : parts.keySet()) {
            byStream.computeIfAbsent(part.stream(), _ -> new HashMap<>()).put(part.storedId(), part);
        }
        for (var ofStream : byStream.entrySet()) {
            List<Part> marked = List.copyOf(ofStream.getValue().values());
            List<ItemId> items = marked.stream().map(Part::storedId).toList();
            statements.update(
                    "mark",
                    deleted,
                    contextSharers.toArray(UUID[]::new),
                    listIds(items),
                    listTimes(items),
                    toTexts(marked.stream()
                            .map(part -> Objects.requireNonNull(parts.get(part)))
                            .toList()),
                    marked.stream()
                            .map(part -> readings.getOrDefault(part, Set.of()).stream()
                                    .map(UUID::toString)
                                    .collect(Collectors.joining(",")))
                            .toArray(String[]::new),
                    shard,
                    ofStream.getKey().id());
        }
    }

    private Map<Part, Set<UUID>> readReadings(List<Part> parts) throws SQLException {
        Map<Part, Set<UUID>> readings = new HashMap<>();
        for (var ofStream :
                parts.stream().collect(Collectors.groupingBy(Part::stream)).entrySet()) {
            Map<ItemId, Set<UUID>> found = new ItemDays(connection, shard, ofStream.getKey(), new ChangeBuilder())
                    .findReadings(
                            ofStream.getValue().stream().map(Part::storedId).collect(Collectors.toSet()));
            ofStream.getValue().forEach(part -> readings.put(part, found.getOrDefault(part.storedId(), Set.of())));
        }
        return readings;
    }

    /** Runs a query whose last column is a position in {@code entries}, counted from one. */
    private List<Claim> read(List<ItemId> entries, String query, Object... values) throws SQLException {
        return statements.query(query, values).list(row -> new Claim(entries.get(row.getInt(8) - 1), Part.read(row)));
    }

    private static List<ItemId> listEntries(List<Claim> claims) {
        return claims.stream().map(Claim::entry).toList();
    }

    private static UUID[] listIds(List<ItemId> items) {
        return items.stream().map(ItemId::item).toArray(UUID[]::new);
    }

    private static long[] listTimes(List<ItemId> items) {
        return items.stream().mapToLong(ItemId::time).toArray();
    }
}
