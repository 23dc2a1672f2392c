package datapunk.lake.store.removal;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.RemovalApi.Attachments;
import datapunk.lake.bus.store.removal.RemovalApi.Outcome;
import datapunk.lake.bus.store.removal.RemovalApi.Removed;
import datapunk.lake.bus.store.removal.Spared;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.expansion.Expansion;
import datapunk.lake.store.removal.expansion.Expansion.Claim;
import datapunk.lake.store.removal.expansion.Expansion.Reach;
import datapunk.lake.store.removal.expansion.FileUses;
import datapunk.lake.store.removal.expansion.FileUses.UsedFile;
import datapunk.lake.store.removal.expansion.FileUses.User;
import datapunk.lake.store.removal.expansion.ItemState;
import datapunk.lake.store.removal.expansion.Part;
import datapunk.lake.store.removal.trash.TrashedItems;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;

/** Hides entries and shows them again, within the transaction of an {@link ItemRemoval}. */
public final class ItemHiding {
    /** So many entries are changed by one round of statements. */
    static final int BATCH = 1_000;

    private static final Fault NOT_REMOVED = Fault.missing("item-unknown", "No hidden or deleted item has this ID.");

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final StoredParts stored;
    private final EntryMarks marks;
    private final ConversationMarks conversations;
    private final Holds holds;

    /**
     * What a holder asks for.
     *
     * @param weights how many items of a preview each entry stands for
     */
    public record Request(
            String holder, Map<ItemId, List<ItemId>> entries, Map<ItemId, Integer> weights, Reach reach) {}

    /** What has gone, and for each requested entry that the lake has, the one with which it is hidden now. */
    private record Hidden(Expansion expansion, Map<Part, ItemState> before, Map<ItemId, ItemId> entries) {}

    ItemHiding(Connection connection, int shard, StoredParts stored) {
        this.connection = connection;
        this.statements = new Statements(connection, ItemHiding.class);
        this.shard = shard;
        this.stored = stored;
        this.marks = new EntryMarks(connection, shard);
        this.conversations = new ConversationMarks(statements, shard);
        this.holds = new Holds(statements, shard);
    }

    /** Hides single entries and conversations for the user. */
    Outcome hide(Map<ItemId, List<ItemId>> entries) throws SQLException {
        Set<ItemId> wholes = marks.markConversations(entries.keySet());
        Hidden hidden = hold(new Request(Holds.USER, entries, Map.of(), Reach.of(Spared.NOTHING, true)), false);
        Set<ItemId> named = new LinkedHashSet<>();
        for (ItemId entry : entries.keySet()) {
            if (!hidden.entries().containsKey(entry)
                    && !wholes.contains(entry)
                    && marks.countUnmarked(Set.of(entry)) > 0) {
                throw ItemRemoval.UNKNOWN.exception();
            }
            named.add(hidden.entries().getOrDefault(entry, entry));
        }
        conversations.forEachPortion(conversations.listMarked(EntryMarks.toTexts(wholes)), stored::hide);
        return new Outcome(
                new RemovedList(connection, shard).findAll(named),
                Part.countKinds(hidden.expansion().listCompanions(hidden.before())),
                List.of(),
                Attachments.NONE,
                new DocumentCopies(statements, shard).describe(named));
    }

    /** Hides many entries for a holder, and returns how many of them the lake no longer has. */
    public int hold(Request request) throws SQLException {
        Set<ItemId> absent = new HashSet<>(request.entries().keySet());
        absent.removeAll(hold(request, true).entries().keySet());
        return marks.countUnmarked(absent);
    }

    /** An item that is already hidden keeps its mark, and the holder holds that mark's entry. */
    private Hidden hold(Request request, boolean sharesContexts) throws SQLException {
        var expansion = Expansion.of(connection, shard, request.entries(), request.reach());
        Map<Part, ItemState> states = expansion.readStates();
        Map<Part, Claim> unmarked = new LinkedHashMap<>();
        Map<Part, ItemId> entryByPart = new HashMap<>();
        Map<ItemId, Integer> weights = new HashMap<>();
        Set<ItemId> earlier = new HashSet<>();
        expansion.getClaims().forEach((part, claim) -> {
            ItemState state = Objects.requireNonNull(states.get(part));
            Optional<ItemId> marked = state.entry()
                    .filter(_ -> !state.isAttached() || claim.role().isAttachment());
            entryByPart.put(part, marked.orElse(claim.entry()));
            if (marked.isEmpty()) {
                unmarked.put(part, claim);
            } else if (!state.isAttached()) {
                earlier.add(marked.get());
                weights.put(marked.get(), 0);
            }
        });
        Map<ItemId, ItemId> entries = new HashMap<>();
        for (ItemId entry : request.entries().keySet()) {
            expansion.findRoot(entry).map(entryByPart::get).ifPresent(held -> {
                entries.put(entry, held);
                weights.merge(held, request.weights().getOrDefault(entry, 0), Integer::sum);
            });
        }
        marks.add(unmarked, false, sharesContexts);
        marks.noteReach(request.entries().keySet(), expansion, request.reach());
        holds.add(request.holder(), weights, earlier);
        stored.hide(List.copyOf(unmarked.keySet()));
        return new Hidden(expansion, states, entries);
    }

    /** See {@link RemovalApi#REPEAT_HIDING}. */
    Done repeat(List<ItemId> entries) throws SQLException {
        String[] ids = EntryMarks.toTexts(entries);
        stored.hide(Part.read(statements, "logged_marks", shard, "hidden", ids));
        conversations.forEachPortion(conversations.listMarked(ids), stored::hide);
        return Done.DONE;
    }

    /** Ends the holds of one holder on some entries, and shows those that nothing else holds. */
    public void release(String holder, Collection<ItemId> entries) throws SQLException {
        unmark(holds.release(holder, entries));
    }

    /** Ends all holds of one holder. */
    public void releaseAll(String holder) throws SQLException {
        for (var some = holds.list(holder, BATCH); !some.isEmpty(); some = holds.list(holder, BATCH)) {
            release(holder, some);
        }
    }

    /** Shows entries whoever holds them, and lets later imports add deleted ones. */
    Outcome restore(List<ItemId> entries) throws SQLException {
        Set<ItemId> distinct = new LinkedHashSet<>(entries);
        List<Removed> restored = new RemovedList(connection, shard).findAll(distinct);
        if (restored.size() < distinct.size()) {
            throw NOT_REMOVED.exception();
        }
        statements.update("forget_uploads", shard, EntryMarks.toTexts(entries));
        statements.update("untrash", shard, EntryMarks.toTexts(entries));
        unmark(entries);
        if (restored.stream().anyMatch(Removed::deleted)) {
            new DeletedItems(connection, shard).readAgain();
        }
        return new Outcome(restored, Map.of(), List.of(), Attachments.NONE, List.of());
    }

    /** Takes all entries of a kind out of the trash of their sources, unless the user hides them too, and returns their number. */
    int restoreTrash(ObservationKind kind) throws SQLException {
        Set<ItemId> entries = new HashSet<>(holds.list(Holds.ofTrash(kind), Integer.MAX_VALUE));
        holds.list(Holds.USER, Integer.MAX_VALUE).forEach(entries::remove);
        for (List<ItemId> some :
                entries.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            statements.update("untrash", shard, EntryMarks.toTexts(some));
            release(Holds.ofTrash(kind), some);
        }
        return entries.size();
    }

    /** Removes the marks of some entries, and shows their hidden items. */
    private void unmark(Collection<ItemId> entries) throws SQLException {
        String[] ids = EntryMarks.toTexts(entries);
        List<Part> parts = new ArrayList<>(Expansion.listHidden(connection, shard, ids));
        List<UUID> marked = conversations.listMarked(ids);
        statements.update("unmark", shard, ids);
        holds.clear(ids);
        // A file that several items use is hidden with only one of them.
        List<Part> files = new FileUses(connection, shard)
                .ofOwners(parts, marked).stream()
                        .filter(file -> file.users().stream().anyMatch(User::isShown))
                        .map(UsedFile::part)
                        .toList();
        statements.update("unmark_attached", shard, Part.listIds(files));
        parts.addAll(files);
        conversations.forEachPortion(marked, stored::show);
        stored.show(parts);
        List<Part> documents = parts.stream()
                .filter(part -> part.stream().kind() == ObservationKind.DOCUMENT)
                .toList();
        if (!documents.isEmpty()) {
            statements.update("documents_due", shard, Part.listIds(documents));
        }
    }

    /** Makes the holds of the trash for one kind agree with what is in it now, given as entries with their items. */
    void followTrash(ObservationKind kind, Map<ItemId, List<ItemId>> found) throws SQLException {
        String holder = Holds.ofTrash(kind);
        var trash = new TrashedItems(connection, shard);
        Map<ItemId, List<ItemId>> wanted = trash.omitUntrashed(found);
        Set<ItemId> held = new HashSet<>(holds.list(holder, Integer.MAX_VALUE));
        for (List<ItemId> some : held.stream()
                .filter(entry -> !wanted.containsKey(entry))
                .gather(Gatherers.windowFixed(BATCH))
                .toList()) {
            release(holder, some);
        }
        held.retainAll(trash.listMarked(wanted));
        // A copy of a document elsewhere is not in the trash.
        var reach = new Reach(Spared.NOTHING, true, false, _ -> false);
        for (List<ItemId> some : wanted.keySet().stream()
                .filter(entry -> !held.contains(entry))
                .gather(Gatherers.windowFixed(BATCH))
                .toList()) {
            Map<ItemId, List<ItemId>> entries = new LinkedHashMap<>();
            some.forEach(entry -> entries.put(entry, Objects.requireNonNull(wanted.get(entry))));
            hold(new Request(holder, entries, Map.of(), reach), true);
        }
    }

    /** Hides the files that have arrived for some hidden entries, or that only hidden items use by now. */
    void hideAttachments(List<ItemId> owners) throws SQLException {
        for (List<ItemId> some :
                owners.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            Map<ItemId, List<ItemId>> entries = new LinkedHashMap<>();
            some.forEach(entry -> entries.put(entry, List.of()));
            var expansion = Expansion.of(connection, shard, entries, Reach.of(Spared.NOTHING, true));
            Map<Part, Claim> files = new LinkedHashMap<>(expansion.getClaims());
            expansion.readStates().forEach((part, state) -> {
                if (state.isHidden()) {
                    files.remove(part);
                }
            });
            files.values().removeIf(claim -> !claim.role().isAttachment());
            marks.add(files, false, true);
            stored.hide(List.copyOf(files.keySet()));
        }
    }
}
