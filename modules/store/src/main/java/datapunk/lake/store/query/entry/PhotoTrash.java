package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.store.query.entry.StoredMedia.Copy;
import datapunk.lake.timeline.entry.MediaItem;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Decides which photos their owner has put into the trash of a source, or hidden there. */
public final class PhotoTrash {
    private final Set<Flag> flags;

    /** A sidecar, a row or a file that the newest export has in its trash. Sidecars with other names can share its ID. */
    public record Flag(ItemId item, String name) {}

    /** Goes by these flags, and by the folders of files. */
    public PhotoTrash(Collection<Flag> flags) {
        this.flags = Set.copyOf(flags);
    }

    /** Finds the trashed photos that have any item in a period, each as the stored IDs of its items. */
    public List<List<ItemId>> findIn(RowSource source, Period period) {
        try (var budget = new EntryMemory()) {
            return find(source, Photos.loadAround(source, period, budget));
        }
    }

    /** The same for the photos that have any of these items, which have no time. */
    public List<List<ItemId>> findUndated(RowSource source, List<UUID> items) {
        try (var budget = new EntryMemory()) {
            return find(source, Photos.loadUndated(source, items, budget));
        }
    }

    private List<List<ItemId>> find(RowSource source, Collection<StoredMedia> items) {
        var rows = new ICloudRows(source, items);
        return PhotoGrouping.match(items, rows).stream()
                .filter(photo -> isTrashed(photo, rows))
                .map(photo -> photo.stream()
                        .map(item -> item.shown().storedId())
                        .distinct()
                        .toList())
                .toList();
    }

    /** A photo stays if the owner has kept a copy elsewhere, or if Google has a second one outside its trash. */
    private boolean isTrashed(List<StoredMedia> photo, ICloudRows rows) {
        if (PhotoGrouping.isOrphan(photo)) {
            return isFlagged(photo.getFirst());
        }
        List<StoredMedia> sidecars =
                photo.stream().filter(item -> item.isFrom(Photos.SIDECARS)).toList();
        Set<String> folders = sidecars.stream()
                .flatMap(sidecar -> sidecar.locations().stream())
                .map(MediaItem.Location::folder)
                .collect(Collectors.toSet());
        return rows.isHidden(photo, this::isFlagged)
                || (sidecars.stream().allMatch(this::isFlagged)
                        && photo.stream()
                                .filter(StoredMedia::isFile)
                                .flatMap(file -> file.copies().stream())
                                .allMatch((Copy copy) -> copy.isTrashed()
                                        || folders.contains(copy.location().folder())));
    }

    private boolean isFlagged(StoredMedia item) {
        return item.locations().stream()
                .anyMatch(location -> flags.contains(new Flag(item.shown().storedId(), location.name())));
    }
}
