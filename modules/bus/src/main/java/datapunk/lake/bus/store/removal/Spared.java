package datapunk.lake.bus.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import java.util.Set;

/** What the user has unticked. It stays even if it belongs to something that goes. */
public record Spared(Set<ObservationKind> kinds, Set<ItemId> items) {
    /** The user has unticked nothing. */
    public static final Spared NOTHING = new Spared(Set.of(), Set.of());

    /** Returns the form in which {@link #items} has an ID. It lacks the time unless that is part of the item's identity. */
    public static ItemId identify(ObservationKind kind, ItemId id) {
        return kind.hasFixedTime() && kind != ObservationKind.MEDIA ? id : new ItemId(ItemId.NO_TIME, id.item());
    }

    /** Whether an item stays. */
    public boolean contains(ObservationKind kind, ItemId id) {
        return kinds.contains(kind) || items.contains(identify(kind, id));
    }
}
