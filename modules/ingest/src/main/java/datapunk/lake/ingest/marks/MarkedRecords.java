package datapunk.lake.ingest.marks;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.MarkApi.Candidate;
import datapunk.lake.bus.store.removal.MarkApi.Identity;
import datapunk.lake.bus.store.removal.MarkApi.Relation;
import datapunk.lake.model.ItemRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The records of one file that belong to hidden or deleted entries. */
final class MarkedRecords {
    private static final long ZONE_STEP = Duration.ofMinutes(15).toMillis();
    private static final long MAX_OFFSET = Duration.ofHours(15).toMillis();

    private final Map<RecordAnchor, Set<Candidate>> found = new HashMap<>();
    private final Map<ItemId, Integer> ranks = new HashMap<>();
    private final Map<UUID, Set<ItemId>> entriesById = new HashMap<>();
    private final Set<Long> places = new HashSet<>();
    private final Set<ItemId> moved = new HashSet<>();
    private final Set<ItemId> ambiguous = new HashSet<>();

    static Identity identify(ItemRecord item) {
        return new Identity(
                item.id(), item.kind().hasFixedTime() ? item.span().start().orElse(Long.MIN_VALUE) : Long.MIN_VALUE);
    }

    void add(Candidate mark, RecordAnchor anchor) {
        found.computeIfAbsent(anchor, _ -> new HashSet<>()).add(mark);
        ranks.merge(mark.entry(), mark.rank(), Math::min);
        entriesById.computeIfAbsent(mark.entry().item(), _ -> new HashSet<>()).add(mark.entry());
        places.add(anchor.place());
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    boolean contains(long place) {
        return places.contains(place);
    }

    /**
     * The entries to which a record relates as it is read now.
     *
     * @param marks the entries by the identities of their marks
     */
    Map<ItemId, Relation> relate(RecordAnchor anchor, ItemRecord item, Map<Identity, Set<ItemId>> marks) {
        Identity identity = identify(item);
        Map<ItemId, Relation> relations = new HashMap<>();
        for (Candidate mark : found.getOrDefault(anchor, Set.of())) {
            if (mark.rank() == ranks.getOrDefault(mark.entry(), 0)) {
                relations.put(mark.entry(), mark.isConversation() ? Relation.SAME_CONVERSATION : Relation.SAME_ITEM);
                if (!mark.identity().equals(identity)) {
                    moved.add(mark.entry());
                }
            }
        }
        entriesById.getOrDefault(identity.id(), Set.of()).stream()
                .filter(entry -> !relations.containsKey(entry) && mayBeShownAt(identity.time(), entry))
                .forEach(ambiguous::add);
        marks.getOrDefault(identity, Set.of()).stream()
                .filter(ranks::containsKey)
                .forEach(entry -> relations.putIfAbsent(entry, Relation.OTHER_ITEM));
        return relations;
    }

    /** The ID of an entry has the time at which it was shown, which may differ from the stored one by a zone's offset. */
    private static boolean mayBeShownAt(long time, ItemId entry) {
        return time == Long.MIN_VALUE
                || (Math.abs(time - entry.time()) <= MAX_OFFSET && (time - entry.time()) % ZONE_STEP == 0);
    }

    /** The entries whose IDs have passed to other items, after all records were related. */
    Set<ItemId> listAmbiguous() {
        return ambiguous.stream().filter(moved::contains).collect(Collectors.toSet());
    }
}
