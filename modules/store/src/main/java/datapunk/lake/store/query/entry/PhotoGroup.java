package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import java.util.List;
import java.util.UUID;

/**
 * The items of one photo.
 *
 * @param items at their stored times. The one whose time counts is first, with the photo's title and corrections
 * @param sharedItems sidecars of which it has only one payload, which is among the items under an ID of its own
 * @param isShown false if it is an XMP sidecar or a row without its file
 */
record PhotoGroup(List<Told> items, List<ItemId> sharedItems, boolean isShown, Photo.Filing filing) {
    boolean contains(UUID item) {
        return sharedItems.stream().anyMatch(shared -> shared.item().equals(item))
                || items.stream().anyMatch(told -> told.entry().id().equals(item));
    }
}
