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
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.bus.store.removal.deletion.DeletionReport.AffectedFile;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.ItemTable;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.BookingVersions;
import datapunk.lake.store.day.DayRemoval;
import datapunk.lake.store.day.HiddenItems;
import datapunk.lake.store.day.ItemDays;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.day.Supports;
import datapunk.lake.store.document.DocumentEdits;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.arrivals.Quotations;
import datapunk.lake.store.removal.files.AffectedFiles;
import datapunk.lake.store.removal.files.RedactedMedia;
import datapunk.lake.store.removal.traces.QuarantineEraser;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Hides, deletes or restores entries within one transaction, which keeps all imports of the account waiting. */
public final class ItemRemoval {
    private static final Fault UNKNOWN = Fault.missing(
            "item-unknown",
            "Item not found. Use the ID of an entry, a photo, an email, a contact, a conversation or a search result.");
    private static final Fault NOT_REMOVED = Fault.missing("item-unknown", "No hidden or deleted item has this ID.");

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final TransactionChange change;
    private final RemovedList list;
    private final ConversationMarks conversations;
    private final ChatAttachments attachments;
    private final DocumentCopies documents;
    private final EntryMarks marks;

    /** The imported files that contain deleted items, and what became of their attachments. */
    private record Erased(List<AffectedFile> files, Attachments attachments) {}

    /** Waits for the running imports of the account. */
    public ItemRemoval(Connection connection, Owner owner, TransactionChange change) throws SQLException {
        this.connection = connection;
        this.statements = new Statements(connection, ItemRemoval.class);
        this.shard = owner.shard();
        this.change = change;
        this.list = new RemovedList(connection, shard);
        this.conversations = new ConversationMarks(statements, shard);
        this.attachments = new ChatAttachments(statements, shard);
        this.documents = new DocumentCopies(statements, shard);
        this.marks = new EntryMarks(connection, shard);
        Locks.deletion(connection, shard);
    }

    /** Hides entries, each given with the IDs of its items. */
    Outcome hide(Map<ItemId, List<ItemId>> entries) throws SQLException {
        Map<Part, ItemId> parts = marks.add(entries, false, false);
        var outcome = new Outcome(
                describe(entries, parts), List.of(), Attachments.NONE, documents.describe(entries.keySet()));
        hide(List.copyOf(parts.keySet()));
        conversations.forEachPortion(conversations.listMarked(EntryMarks.toTexts(entries.keySet())), this::hide);
        return outcome;
    }

    /** Hides many entries, and returns how many of them the lake no longer has. */
    public int hideBatch(Map<ItemId, List<ItemId>> entries) throws SQLException {
        Map<Part, ItemId> parts = marks.add(entries, false, true);
        hide(List.copyOf(parts.keySet()));
        return countMissing(entries, parts);
    }

    private void hide(List<Part> parts) throws SQLException {
        for (var days : changedDays(parts).entrySet()) {
            new HiddenItems(connection, shard, days.getKey()).hide(days.getValue());
        }
        chooseBookings(parts);
    }

    private void show(List<Part> parts) throws SQLException {
        for (var days : changedDays(parts).entrySet()) {
            new HiddenItems(connection, shard, days.getKey()).show(days.getValue());
        }
        chooseBookings(parts);
    }

    /** Deletes entries, each given with the IDs of its items. */
    Outcome delete(Map<ItemId, List<ItemId>> entries, RemovalApi.Delete asked) throws SQLException {
        Map<Part, ItemId> parts = marks.add(entries, true, false);
        List<Removed> removed = describe(entries, parts);
        List<Copy> copies = documents.describe(entries.keySet());
        Erased erased = erase(entries.keySet(), parts.keySet(), asked.originals(), asked.attachments());
        return new Outcome(removed, erased.files(), erased.attachments(), copies);
    }

    /** Deletes many entries, and returns how many of them the lake no longer has. */
    public int deleteBatch(Map<ItemId, List<ItemId>> entries, OriginalsPolicy originals, boolean withAttachments)
            throws SQLException {
        Map<Part, ItemId> parts = marks.add(entries, true, true);
        erase(entries.keySet(), parts.keySet(), originals, withAttachments);
        return countMissing(entries, parts);
    }

    /** See {@link RemovalApi#REPEAT}. */
    Done repeat(List<ItemId> entries) throws SQLException {
        String[] ids = EntryMarks.toTexts(entries);
        List<Part> parts = Part.read(statements, "logged_marks", shard, ids);
        statements.update("mark_deleted", shard, ids);
        erase(Set.copyOf(entries), Set.copyOf(parts), OriginalsPolicy.AUTO, false);
        return Done.DONE;
    }

    /** Removes the stored items of entries that are marked as deleted, with everything that repeats them. */
    private Erased erase(Set<ItemId> entries, Set<Part> stored, OriginalsPolicy originals, boolean withAttachments)
            throws SQLException {
        List<Part> parts = new ArrayList<>(stored);
        String[] ids = EntryMarks.toTexts(entries);
        Map<UUID, String> files = attachments.findOfEntries(ids);
        Map<UUID, Long> readings = new TreeMap<>();
        var quotations = new Quotations(connection, shard);
        Set<UUID> quoted = quotations.noteStored(ids);
        conversations.forgetEmptied(ids);
        remove(parts.stream().filter(Part::isMessage).toList(), readings);
        quotations.clearStored(quoted, change.builder()).forEach(reading -> readings.putIfAbsent(reading, 0L));
        parts.removeIf(Part::isMessage);
        List<UUID> marked = conversations.listMarked(ids);
        for (UUID conversation : marked) {
            statements.update("conversation_forget", shard, conversation);
            statements.update("conversation_links", shard, conversation);
        }
        conversations.forEachPortion(marked, some -> remove(some, readings));
        parts.forEach(part -> files.remove(part.id()));
        List<Part> unused = attachments.findUnused(files.keySet());
        Attachments counts = attachments.count(files.keySet(), unused, withAttachments);
        if (withAttachments) {
            statements.update("mark_attachments", shard, ids);
            markFiles(unused, files);
            parts.addAll(unused);
        }
        new DocumentEdits(connection, shard).delete(ids, change.generation());
        var media = RedactedMedia.ofDeletedItems(
                connection, shard, parts.stream().map(Part::id).toList());
        remove(parts, readings);
        new DeletedItems(connection, shard).note(readings);
        Set<UUID> all = remember(ids, readings.keySet());
        var quarantine = new QuarantineEraser(connection, shard);
        quarantine.clearExcerpts();
        quarantine.clearMessagesOfItems();
        change.builder().erase();
        return new Erased(new AffectedFiles(connection, shard).ofItems(ids, all, media, originals), counts);
    }

    /** Marks attachments as deleted parts of the entries of their messages. */
    private void markFiles(List<Part> files, Map<UUID, String> entries) throws SQLException {
        Map<Part, ItemId> claimed = new LinkedHashMap<>();
        for (Part file : files) {
            claimed.put(
                    file,
                    ItemId.parse(Objects.requireNonNull(entries.get(file.id()))).orElseThrow());
        }
        marks.addDeleted(claimed);
    }

    /** See {@link RemovalApi#CHAT_FILES}. */
    Attachments removeChatFiles(Optional<UUID> importId, boolean removes) throws SQLException {
        List<UUID> files = statements.queryList("files_of_imports", UUID.class, shard, importId);
        List<Part> unused = attachments.findUnused(files);
        Attachments counts = attachments.count(files, unused, removes);
        if (removes && !unused.isEmpty()) {
            Map<UUID, Long> readings = new TreeMap<>();
            remove(unused, readings);
            statements.update(
                    "files_removed", shard, importId, readings.keySet().toArray(UUID[]::new));
            change.builder().erase();
        }
        return counts;
    }

    /** See {@link MarkApi#FINISH}. */
    Done finishImport(UUID importId) throws SQLException {
        boolean isUnwanted = statements.returnsRow("files_unwanted", shard, importId);
        if (isUnwanted || statements.returnsRow("any_skipped", shard, importId)) {
            new DeletedItems(connection, shard).recordAttachments(importId);
            Map<UUID, String> files = attachments.findOfSkipped(importId);
            List<Part> unused = attachments.findUnused(files.keySet());
            markFiles(unused, files);
            Map<UUID, Long> readings = new TreeMap<>();
            remove(unused, readings);
            new DeletedItems(connection, shard).note(readings);
            remember(Set.copyOf(files.values()).toArray(String[]::new), readings.keySet());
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

    Outcome restore(List<ItemId> entries) throws SQLException {
        List<Removed> restored = new ArrayList<>();
        for (ItemId entry : entries.stream().distinct().toList()) {
            restored.add(list.find(entry).orElseThrow(NOT_REMOVED::exception));
        }
        statements.update("forget_uploads", shard, EntryMarks.toTexts(entries));
        unmark(entries);
        if (restored.stream().anyMatch(Removed::deleted)) {
            new DeletedItems(connection, shard).readAgain();
        }
        return new Outcome(restored, List.of(), Attachments.NONE, List.of());
    }

    /** Removes the marks of some entries, and shows their hidden items. */
    public void unmark(Collection<ItemId> entries) throws SQLException {
        String[] ids = EntryMarks.toTexts(entries);
        List<Part> parts = marks.findHidden(entries);
        List<UUID> marked = conversations.listMarked(ids);
        statements.update("unmark", shard, ids);
        conversations.forEachPortion(marked, this::show);
        show(parts);
        List<UUID> documents = parts.stream()
                .filter(part -> part.stream().kind() == ObservationKind.DOCUMENT)
                .map(Part::id)
                .toList();
        if (!documents.isEmpty()) {
            statements.update("documents_due", shard, statements.uuids(documents));
        }
    }

    /** See {@link ExportApi#IMPORT_MARKS}. */
    ExportedEdits.Skipped importMarks(List<ExportedEdits.Mark> marks) throws SQLException {
        List<Part> parts = new ArrayList<>();
        Set<ItemId> kept = new HashSet<>();
        for (ExportedEdits.Mark mark : marks) {
            List<Part> stored = mark.scope().isConversation()
                    ? conversations.findLast(mark.id()).stream().toList()
                    : Part.read(
                            statements,
                            "exported_parts",
                            shard,
                            mark.stream(),
                            mark.id(),
                            mark.time(),
                            mark.scope().json());
            if (mark.deleted() && !stored.isEmpty()) {
                kept.add(mark.entry());
                continue;
            }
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
                conversations.forEachPortion(List.of(mark.id()), this::hide);
            }
            parts.addAll(stored);
        }
        hide(parts);
        return new ExportedEdits.Skipped(
                kept.isEmpty()
                        ? List.of()
                        : List.of("Items that were deleted in the export, but stay because this account has them: "
                                + kept.size() + "."));
    }

    Done transfer(MarkApi.Transfer asked) throws SQLException {
        List<Part> changed = new MarkTransfer(statements, shard, asked).run();
        show(changed);
        hide(changed);
        return Done.DONE;
    }

    void withdraw(Stream stream, List<UUID> items) throws SQLException {
        remove(
                Part.read(
                        statements,
                        "source_parts",
                        shard,
                        stream.id(),
                        connection.createArrayOf("uuid", items.toArray())),
                new TreeMap<>());
    }

    /** Describes the entries that were just marked, without those whose items went with another one. */
    private List<Removed> describe(Map<ItemId, List<ItemId>> entries, Map<Part, ItemId> parts) throws SQLException {
        if (countMissing(entries, parts) > 0) {
            throw UNKNOWN.exception();
        }
        List<Removed> removed = new ArrayList<>();
        for (ItemId entry : entries.keySet()) {
            list.find(entry).ifPresent(removed::add);
        }
        return removed;
    }

    /** Counts the entries that have neither a mark nor an item that went with another entry. */
    private int countMissing(Map<ItemId, List<ItemId>> entries, Map<Part, ItemId> parts) throws SQLException {
        Set<String> marked = Set.copyOf(
                statements.queryList("marked_entries", String.class, shard, EntryMarks.toTexts(entries.keySet())));
        Set<UUID> found = parts.keySet().stream().map(Part::id).collect(Collectors.toSet());
        return (int) entries.keySet().stream()
                .filter(entry -> !marked.contains(entry.text()) && !found.contains(entry.item()))
                .count();
    }

    /** Locks the streams of these items, and logs their days as changed. */
    private Map<Stream, Set<Integer>> changedDays(List<Part> parts) throws SQLException {
        Map<Stream, Set<Integer>> days = new LinkedHashMap<>();
        for (Part part : parts) {
            days.computeIfAbsent(part.stream(), _ -> new TreeSet<>()).add(part.day());
            change.builder().day(part.stream(), part.day());
            change.builder().span(part.span());
        }
        Locks.streams(connection, shard, days.keySet().stream().map(Stream::id).toList());
        return days;
    }

    /** Removes items from their days, and adds to the number that each reading has lost. */
    private void remove(List<Part> parts, Map<UUID, Long> readings) throws SQLException {
        for (var changed : changedDays(parts).entrySet()) {
            Stream stream = changed.getKey();
            Set<ItemId> gone = parts.stream()
                    .filter(part -> part.stream().equals(stream))
                    .map(part -> new ItemId(part.time(), part.id()))
                    .collect(Collectors.toSet());
            var days = new ItemDays(connection, shard, stream, change.builder());
            Map<Integer, SupportBitmap> remaining = new TreeMap<>();
            days.contents(changed.getValue()).forEach((day, slice) -> remaining.put(day, staying(slice, gone)));
            new DayRemoval(days, new Supports(connection, shard, stream.id()))
                    .remove(remaining)
                    .forEach((reading, count) -> readings.merge(reading, count, Long::sum));
        }
        chooseBookings(parts);
    }

    /** Without an email's version of a booking or an order, that of another email counts. */
    private void chooseBookings(List<Part> parts) throws SQLException {
        for (ObservationKind kind :
                parts.stream().map(part -> part.stream().kind()).distinct().toList()) {
            if (BookingVersions.applyTo(kind)) {
                new BookingVersions(connection, shard, change.builder()).choose(kind);
            }
        }
    }

    private static SupportBitmap staying(DaySlice<ItemTable> day, Set<ItemId> gone) {
        int[] staying = IntStream.range(0, day.size())
                .filter(i -> {
                    int row = day.from() + i;
                    long time = day.day() == DayTable.TIMELESS
                            ? Long.MIN_VALUE
                            : day.table().time(row);
                    return !gone.contains(new ItemId(time, day.table().id(row)));
                })
                .toArray();
        return SupportBitmap.of(day.size(), staying);
    }
}
