package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.time.ZoneId;
import java.util.List;

/** Finds the items that an entry or a photo consists of. */
public final class EntryParts {
    private EntryParts() {}

    /** The items at their stored times. An ID that is no entry, such as that of a contact, stands for itself. */
    public static List<ItemId> of(LakeSnapshot snapshot, ItemId id, ZoneId viewer) {
        return PhotoFiles.find(snapshot, id)
                .map(PhotoGroup::items)
                .or(() -> Things.find(snapshot, id, viewer))
                .map(items -> items.stream().map(Told::storedId).toList())
                .map(items -> AmbiguousCopies.addTo(snapshot, items, viewer))
                .orElse(List.of(id));
    }
}
