package datapunk.lake.bus.store.share;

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
     * @param hiddenPlaces the IDs of places that are hidden like privacy zones
     */
    record Days(LocalDate first, LocalDate last, Optional<List<UUID>> photos, List<String> hiddenPlaces)
            implements ShareContent {
        public Days {
            photos = photos.map(List::copyOf);
            hiddenPlaces = List.copyOf(hiddenPlaces);
        }

        @Override
        public String kind() {
            return first.equals(last) ? "day" : "trip";
        }
    }

    /**
     * The current position.
     *
     * @param device empty for the newest position of any own device
     * @param created when the sharing began
     */
    record Live(Optional<String> device, Instant created) implements ShareContent {
        @Override
        public String kind() {
            return "live";
        }
    }

    /** Its name in the API. */
    String kind();
}
