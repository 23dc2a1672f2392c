package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.ItemDays;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.removal.expansion.Expansion;
import datapunk.lake.store.removal.expansion.Expansion.Claim;
import datapunk.lake.store.removal.expansion.Expansion.KeptFile;
import datapunk.lake.store.removal.expansion.Expansion.Reach;
import datapunk.lake.store.removal.expansion.Part;
import java.sql.Connection;
import java.sql.SQLException;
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

/** Marks stored items as hidden or deleted. The number of statements does not grow with the entries. */
public final class EntryMarks {
    private final Connection connection;
    private final Statements statements;
    private final int shard;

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
     * Marks items as parts of their entries. Repeating it has no effect.
     *
     * @param sharesContexts whether most messages leave it to a neighbour to identify their conversation, which keeps
     *     the marks of thousands small
     */
    void add(Map<Part, Claim> claims, boolean deleted, boolean sharesContexts) throws SQLException {
        Set<UUID> contextSharers = sharesContexts ? findContextSharers(claims.keySet()) : Set.of();
        for (boolean attached : List.of(false, true)) {
            Map<Part, ItemId> parts = new LinkedHashMap<>();
            claims.forEach((part, claim) -> {
                if (claim.role().isAttachment() == attached) {
                    parts.put(part, claim.entry());
                }
            });
            write(parts, deleted, attached, contextSharers);
        }
    }

    /** Records what later imports must take along for some marked entries: copies of documents, and attachments. */
    void noteReach(Set<ItemId> entries, Expansion expansion, Reach reach) throws SQLException {
        List<ItemId> keeping = expansion.getKeptFiles().stream()
                .filter(file -> !file.isShared())
                .map(KeptFile::entry)
                .toList();
        statements.update("mark_attachments", shard, toTexts(entries), reach.attachments(), toTexts(keeping));
        if (reach.copies()
                && expansion.getClaims().keySet().stream()
                        .anyMatch(part -> part.stream().kind() == ObservationKind.DOCUMENT)) {
            statements.update("mark_copies", shard, toTexts(entries));
        }
    }

    /** Counts the entries that have no mark. */
    int countUnmarked(Set<ItemId> entries) throws SQLException {
        return entries.size()
                - Set.copyOf(statements.queryList("marked_entries", String.class, shard, toTexts(entries)))
                        .size();
    }

    /** Finds the readings that have any of some items. */
    public Set<UUID> findReadings(Collection<Part> parts) throws SQLException {
        Set<UUID> all = new HashSet<>();
        readReadings(List.copyOf(parts)).values().forEach(all::addAll);
        return all;
    }

    /** Marks those of some entries that are conversations, and returns them. Their IDs have no time. */
    Set<ItemId> markConversations(Set<ItemId> entries) throws SQLException {
        var conversations = new ConversationMarks(statements, shard);
        Set<ItemId> marked = new HashSet<>();
        for (ItemId entry : entries) {
            Optional<Part> last = entry.hasTime() ? Optional.empty() : conversations.findLast(entry.item());
            if (last.isPresent()) {
                conversations.mark(
                        entry, last.get(), findReadings(List.of(last.get())).toArray(UUID[]::new));
                marked.add(entry);
            }
        }
        return marked;
    }

    private Set<UUID> findContextSharers(Set<Part> parts) throws SQLException {
        List<Part> messages = parts.stream().filter(Part::isMessage).toList();
        return Set.copyOf(statements.queryList(
                "context_sharers",
                UUID.class,
                Part.listStreams(messages),
                Part.listIds(messages),
                Part.listTimes(messages),
                shard));
    }

    /** A mark names the readings whose options may have decided the ID or time of its item. Those of a file never do. */
    private void write(Map<Part, ItemId> parts, boolean deleted, boolean attached, Set<UUID> contextSharers)
            throws SQLException {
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
            statements.update(
                    "mark",
                    deleted,
                    attached,
                    contextSharers.toArray(UUID[]::new),
                    Part.listIds(marked),
                    Part.listTimes(marked),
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
}
