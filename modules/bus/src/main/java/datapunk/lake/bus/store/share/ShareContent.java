package datapunk.lake.bus.store.share;

import datapunk.lake.bus.store.ItemId;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What a share link shows. */
public sealed interface ShareContent {
    /**
     * The stays and routes of some local days.
     *
     * @param photos an item of each photo that is shown; empty for all photos but those of chats
     */
    record Days(
            LocalDate first,
            LocalDate last,
            Optional<List<UUID>> photos,
            List<String> hiddenPlaces,
            List<String> shownPlaces)
            implements ShareContent {
        public Days {
            photos = photos.map(List::copyOf);
            hiddenPlaces = List.copyOf(hiddenPlaces);
            shownPlaces = List.copyOf(shownPlaces);
        }

        @Override
        public String kind() {
            return first.equals(last) ? "day" : "trip";
        }
    }

    /**
     * Photos of an album, without their positions. A photo is shown only while it is in the album.
     *
     * @param id from {@code /api/photos/albums}
     * @param photos an item of each photo that is shown; empty for all that may be shared
     * @param only narrows the view to one photo, for a visitor who asks for its picture
     */
    record Album(String id, Optional<List<UUID>> photos, List<String> shownPlaces, Optional<ItemId> only)
            implements ShareContent {
        public Album {
            shownPlaces = List.copyOf(shownPlaces);
            photos = photos.map(List::copyOf);
        }

        /** The whole view. */
        public Album(String id, Optional<List<UUID>> photos, List<String> shownPlaces) {
            this(id, photos, shownPlaces, Optional.empty());
        }

        @Override
        public String kind() {
            return "album";
        }
    }

    /**
     * The current position.
     *
     * @param device empty for the newest position of any own device
     * @param created when the sharing began
     */
    record Live(Optional<String> device, Instant created, List<String> shownPlaces) implements ShareContent {
        public Live {
            shownPlaces = List.copyOf(shownPlaces);
        }

        @Override
        public String kind() {
            return "live";
        }
    }

    /** Its name in the API. */
    String kind();

    /** The IDs of places that are hidden like privacy zones, besides those where the owner often sleeps. */
    default List<String> hiddenPlaces() {
        return List.of();
    }

    /** The IDs of places where the owner often sleeps, and which they have chosen to show. */
    List<String> shownPlaces();
}
