package datapunk.lake.store.removal;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.bus.store.export.ExportedEdits;
import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.RemovalApi.Attachments;
import datapunk.lake.bus.store.removal.RemovalApi.Copy;
import datapunk.lake.bus.store.removal.RemovalApi.Outcome;
import datapunk.lake.bus.store.removal.RemovalApi.Removed;
import datapunk.lake.bus.store.removal.Spared;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.bus.store.removal.deletion.DeletionReport.AffectedFile;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.document.DocumentEdits;
import datapunk.lake.store.removal.arrivals.AttachmentNames;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.arrivals.Quotations;
import datapunk.lake.store.removal.expansion.Expansion;
import datapunk.lake.store.removal.expansion.Expansion.Claim;
import datapunk.lake.store.removal.expansion.Expansion.KeptFile;
import datapunk.lake.store.removal.expansion.Expansion.Reach;
import datapunk.lake.store.removal.expansion.Expansion.Role;
import datapunk.lake.store.removal.expansion.FileUses;
import datapunk.lake.store.removal.expansion.FileUses.UsedFile;
import datapunk.lake.store.removal.expansion.FileUses.User;
import datapunk.lake.store.removal.expansion.ItemState;
import datapunk.lake.store.removal.expansion.Part;
import datapunk.lake.store.removal.files.AffectedFiles;
import datapunk.lake.store.removal.files.RedactedMedia;
import datapunk.lake.store.removal.traces.QuarantineEraser;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Deletes entries within one transaction, which keeps all imports of the account waiting. */
public final class ItemRemoval {
    static final Fault UNKNOWN = Fault.missing(
            "item-unknown",
            "Item not found. Use the ID of an entry, a photo, an email, a contact, a conversation or a search result.");

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final TransactionChange change;
    private final ConversationMarks conversations;
    private final ChatAttachments attachments;
    private final StoredParts stored;
    private final ItemHiding hiding;
    private final EntryMarks marks;

    /**
     * The stored items that are deleted.
     *
     * @param mayBeAttached those that an item which stays may have as its attachment
     * @param hiddenWith the entries with which any of them were hidden
     */
    private record Going(List<Part> parts, List<Part> mayBeAttached, List<ItemId> hiddenWith) {
        static Going of(Expansion expansion, Map<Part, ItemState> states) {
            return new Going(
                    List.copyOf(listGoing(expansion).keySet()),
                    List.copyOf(
                            listClaims(expansion, role -> !role.isAttachment()).keySet()),
                    states.values().stream()
                            .flatMap(state -> state.entry().stream())
                            .toList());
        }
    }

    /** Waits for the running imports of the account. */
    public ItemRemoval(Connection connection, Owner owner, TransactionChange change) throws SQLException {
        this.connection = connection;
        this.statements = new Statements(connection, ItemRemoval.class);
        this.shard = owner.shard();
        this.change = change;
        this.conversations = new ConversationMarks(statements, shard);
        this.attachments = new ChatAttachments(statements, shard);
        this.stored = new StoredParts(connection, shard, change.builder());
        this.hiding = new ItemHiding(connection, shard, stored);
        this.marks = new EntryMarks(connection, shard);
        Locks.deletion(connection, shard);
    }

    /** Hides and shows entries within this transaction. */
    public ItemHiding getHiding() {
        return hiding;
    }

    /** Deletes single entries and conversations, each given with the IDs of its items. */
    Outcome delete(Map<ItemId, List<ItemId>> entries, RemovalApi.Delete asked) throws SQLException {
        marks.markConversations(entries.keySet());
        var reach = Reach.of(Spared.NOTHING, asked.attachments());
        var expansion = Expansion.of(connection, shard, entries, reach);
        Map<Part, ItemState> states = expansion.readStates();
        if (mark(entries.keySet(), expansion, states, reach, false) > 0) {
            throw UNKNOWN.exception();
        }
        List<Removed> removed = new RemovedList(connection, shard).findAll(entries.keySet());
        List<Copy> copies = new DocumentCopies(statements, shard).describe(entries.keySet());
        List<Part> kept = expansion.getKeptFiles().stream()
                .filter(file -> !file.isShared())
                .map(KeptFile::file)
                .toList();
        var attachments = new Attachments(
                listClaims(expansion, Role.ATTACHMENT::equals).size(),
                kept.size(),
                expansion.getKeptFiles().size() - kept.size(),
                kept.stream().limit(RemovalApi.MAX_IDS).map(Part::publicId).toList());
        return new Outcome(
                removed,
                Part.countKinds(expansion.listCompanions(states)),
                erase(entries.keySet(), Going.of(expansion, states), asked.originals()),
                attachments,
                copies);
    }

    /** Deletes many entries, and returns how many of them the lake no longer has. */
    public int deleteBatch(Map<ItemId, List<ItemId>> entries, OriginalsPolicy originals, Reach reach)
            throws SQLException {
        var expansion = Expansion.of(connection, shard, entries, reach);
        Map<Part, ItemState> states = expansion.readStates();
        int missing = mark(entries.keySet(), expansion, states, reach, true);
        erase(entries.keySet(), Going.of(expansion, states), originals);
        return missing;
    }

    /** Marks what goes as deleted, and returns how many entries have neither an item nor a mark. */
    private int mark(
            Set<ItemId> entries, Expansion expansion, Map<Part, ItemState> states, Reach reach, boolean sharesContexts)
            throws SQLException {
        String[] ids = EntryMarks.toTexts(entries);
        Map<Part, Claim> stillUsed = listClaims(expansion, Role.ATTACHMENT_OF_HIDDEN::equals);
        // What the user has hidden by itself stays an entry of its own.
        states.forEach((part, state) -> {
            if (state.isHidden() && !state.isAttached()) {
                stillUsed.remove(part);
            }
        });
        marks.add(stillUsed, false, false);
        stored.hide(List.copyOf(stillUsed.keySet()));
        Map<Part, Claim> going = listGoing(expansion);
        statements.update("detach", shard, ids, Part.listIds(List.copyOf(going.keySet())));
        marks.add(going, true, sharesContexts);
        marks.noteReach(entries, expansion, reach);
        statements.update("mark_deleted", shard, ids);
        return marks.countUnmarked(entries.stream()
                .filter(entry -> expansion.findRoot(entry).isEmpty())
                .collect(Collectors.toSet()));
    }

    private static Map<Part, Claim> listGoing(Expansion expansion) {
        return listClaims(expansion, role -> role != Role.ATTACHMENT_OF_HIDDEN);
    }

    private static Map<Part, Claim> listClaims(Expansion expansion, Predicate<Role> isWanted) {
        Map<Part, Claim> claims = new LinkedHashMap<>(expansion.getClaims());
        claims.values().removeIf(claim -> !isWanted.test(claim.role()));
        return claims;
    }

    /** See {@link RemovalApi#REPEAT}. */
    Done repeat(List<ItemId> entries, OriginalsPolicy originals) throws SQLException {
        String[] ids = EntryMarks.toTexts(entries);
        List<Part> parts = Part.read(statements, "logged_marks", shard, "item", ids);
        statements.update("detach", shard, ids, Part.listIds(parts));
        statements.update("mark_deleted", shard, ids);
        erase(Set.copyOf(entries), new Going(parts, parts, List.of()), originals);
        return Done.DONE;
    }

    /** Removes the stored items of entries that are marked as deleted, with everything that repeats them. */
    private List<AffectedFile> erase(Set<ItemId> entries, Going going, OriginalsPolicy originals) throws SQLException {
        List<Part> parts = new ArrayList<>(going.parts());
        String[] ids = EntryMarks.toTexts(entries);
        Map<UUID, Long> readings = new TreeMap<>();
        var quotations = new Quotations(connection, shard);
        Set<UUID> quoted = quotations.noteStored(ids);
        conversations.forgetEmptied(ids);
        stored.remove(parts.stream().filter(Part::isMessage).toList(), readings);
        quotations.clearStored(quoted, change.builder()).forEach(reading -> readings.putIfAbsent(reading, 0L));
        parts.removeIf(Part::isMessage);
        List<String> unheld = new ArrayList<>(List.of(ids));
        going.hiddenWith().forEach(entry -> unheld.add(entry.text()));
        List<UUID> marked = conversations.listMarked(ids);
        for (UUID conversation : marked) {
            unheld.addAll(statements.queryList("conversation_forget", String.class, shard, conversation));
            statements.update("conversation_links", shard, conversation);
        }
        conversations.forEachPortion(marked, some -> stored.remove(some, readings));
        new Holds(statements, shard).clear(unheld.toArray(String[]::new));
        statements.update("names_forget", shard);
        List<UsedFile> named = new FileUses(connection, shard).ofFiles(going.mayBeAttached());
        new DocumentEdits(connection, shard).delete(ids, change.generation());
        var media = RedactedMedia.ofDeletedItems(
                connection, shard, parts.stream().map(Part::id).toList());
        stored.remove(parts, readings);
        clearNames(named, readings);
        new DeletedItems(connection, shard).note(readings);
        Set<UUID> all = remember(ids, readings.keySet());
        statements.execute("log_originals", shard, ids, originals.name());
        var quarantine = new QuarantineEraser(connection, shard);
        quarantine.clearExcerpts();
        quarantine.clearMessagesOfItems();
        change.builder().erase();
        return new AffectedFiles(connection, shard).ofItems(ids, all, media, originals);
    }

    /** Takes the names of deleted files out of the items that had them, and adds their readings. */
    private void clearNames(List<UsedFile> files, Map<UUID, Long> readings) throws SQLException {
        var names = new AttachmentNames(connection, shard);
        Map<Long, List<ItemId>> users = new TreeMap<>();
        for (UsedFile file : files) {
            if (!file.users().isEmpty()) {
                names.note(
                        file.part().id(), file.users().stream().map(User::name).collect(Collectors.toSet()));
                file.users()
                        .forEach(user -> users.computeIfAbsent(user.stream(), _ -> new ArrayList<>())
                                .add(user.id()));
            }
        }
        for (var ofStream : users.entrySet()) {
            names.clearStored(ofStream.getKey(), ofStream.getValue(), change.builder())
                    .forEach(reading -> readings.putIfAbsent(reading, 0L));
        }
    }

    /** Deletes files that have arrived for deleted entries, with the bookings of those that are emails. */
    private void deleteArrivedFiles(Map<Part, ItemId> files) throws SQLException {
        if (files.isEmpty()) {
            return;
        }
        Map<ItemId, List<ItemId>> entries = new LinkedHashMap<>();
        files.forEach((file, entry) ->
                entries.computeIfAbsent(entry, _ -> new ArrayList<>()).add(file.publicId()));
        var reach = new Reach(Spared.NOTHING, false, false, _ -> false);
        Map<Part, Claim> claims = new LinkedHashMap<>(
                Expansion.of(connection, shard, entries, reach).getClaims());
        files.forEach((file, entry) -> claims.put(file, new Claim(entry, Role.ATTACHMENT)));
        String[] ids = EntryMarks.toTexts(entries.keySet());
        marks.add(claims, true, false);
        statements.update("mark_deleted", shard, ids);
        Map<UUID, Long> readings = new TreeMap<>();
        stored.remove(List.copyOf(claims.keySet()), readings);
        new DeletedItems(connection, shard).note(readings);
        remember(ids, readings.keySet());
    }

    /** See {@link RemovalApi#CHAT_FILES}. */
    Attachments removeChatFiles(Optional<UUID> importId, boolean removes) throws SQLException {
        List<UsedFile> files = attachments.find(statements.queryList("files_of_imports", UUID.class, shard, importId));
        List<Part> unused = ChatAttachments.listUnused(files);
        if (removes && !unused.isEmpty()) {
            Map<UUID, Long> readings = new TreeMap<>();
            stored.remove(unused, readings);
            statements.update(
                    "files_removed", shard, importId, readings.keySet().toArray(UUID[]::new));
            change.builder().erase();
        }
        int shared = files.size() - unused.size();
        return removes
                ? new Attachments(unused.size(), 0, shared, List.of())
                : new Attachments(
                        0,
                        unused.size(),
                        shared,
                        unused.stream()
                                .limit(RemovalApi.MAX_IDS)
                                .map(Part::publicId)
                                .toList());
    }

    /** See {@link MarkApi#FINISH}. */
    Done finishImport(UUID importId) throws SQLException {
        boolean isUnwanted = statements.returnsRow("files_unwanted", shard, importId);
        if (isUnwanted || statements.returnsRow("any_skipped", shard, importId)) {
            new DeletedItems(connection, shard).recordAttachments(importId);
            deleteArrivedFiles(attachments.findOfSkipped(importId));
            deleteArrivedFiles(new FileUses(connection, shard).ofSkippedNotes(importId));
        }
        if (isUnwanted) {
            removeChatFiles(Optional.of(importId), true);
        }
        return Done.DONE;
    }

    /** Returns these readings and those of earlier deletions of the entries, so that a repeat finds their uploads. */
    private Set<UUID> remember(String[] entries, Set<UUID> readings) throws SQLException {
        return new TreeSet<>(
                statements.queryList("readings", UUID.class, readings.toArray(UUID[]::new), shard, entries));
    }

    /** See {@link ExportApi#IMPORT_MARKS}. */
    ExportedEdits.Skipped importMarks(ExportedEdits edits) throws SQLException {
        statements.update(
                "exported_untrashed",
                shard,
                edits.untrashed().stream().map(one -> one.id().item()).toArray(UUID[]::new),
                edits.untrashed().stream().mapToLong(one -> one.id().time()).toArray(),
                edits.untrashed().stream()
                        .map(ExportedEdits.Untrashed::isChosen)
                        .toArray(Boolean[]::new));
        List<Part> parts = new ArrayList<>();
        Set<ItemId> kept = new HashSet<>();
        for (ExportedEdits.Mark mark : edits.marks()) {
            List<Part> present = mark.scope().isConversation()
                    ? conversations.findLast(mark.id()).stream().toList()
                    : Part.read(
                            statements,
                            "exported_parts",
                            shard,
                            mark.stream(),
                            mark.id(),
                            mark.time(),
                            mark.scope().json());
            if (mark.deleted() && !present.isEmpty()) {
                kept.add(mark.entry());
                continue;
            }
            statements.update(
                    "exported_hold", shard, mark.entry().text(), mark.scope().json());
            statements.update(
                    "exported_mark",
                    shard,
                    mark.id(),
                    mark.stream(),
                    mark.time(),
                    mark.anyTime(),
                    mark.entry().text(),
                    mark.kind().code(),
                    mark.deleted(),
                    mark.made().toString(),
                    mark.scope().json());
            if (mark.scope().isConversation()) {
                conversations.forEachPortion(List.of(mark.id()), stored::hide);
            }
            parts.addAll(present);
        }
        stored.hide(parts);
        return new ExportedEdits.Skipped(
                kept.isEmpty()
                        ? List.of()
                        : List.of("Items that were deleted in the export, but stay because this account has them: "
                                + kept.size() + "."));
    }

    Done transfer(MarkApi.Transfer asked) throws SQLException {
        List<Part> changed = new MarkTransfer(statements, shard, asked).run();
        stored.show(changed);
        stored.hide(changed);
        return Done.DONE;
    }

    void withdraw(Stream stream, List<UUID> items) throws SQLException {
        stored.remove(
                Part.read(
                        statements,
                        "source_parts",
                        shard,
                        stream.id(),
                        connection.createArrayOf("uuid", items.toArray())),
                new TreeMap<>());
    }
}
