package datapunk.lake.bus.store.share;

import datapunk.lake.bus.store.ItemId;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What the link to an album shows. It has no positions, because an inferred one would tell of the timeline.
 *
 * @param name empty if the album no longer exists
 * @param photos the oldest first, then those without a date
 * @param leftOut for the owner alone
 */
public record SharedAlbum(Optional<String> name, List<AlbumPhoto> photos, LeftOut leftOut) {
    public SharedAlbum {
        photos = List.copyOf(photos);
    }

    /**
     * A photo, with its upright size in pixels.
     *
     * @param items those that it consists of
     */
    public record AlbumPhoto(ItemId id, ItemId file, List<UUID> items, Optional<LocalDate> day, int width, int height) {
        public AlbumPhoto {
            items = List.copyOf(items);
        }
    }

    /**
     * How many of the album's entries no link can show, besides those in privacy zones.
     *
     * @param withoutFile those of which only a sidecar was imported
     */
    public record LeftOut(int fromChats, int videos, int withoutFile) {}
}
