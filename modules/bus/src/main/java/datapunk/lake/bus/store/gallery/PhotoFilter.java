package datapunk.lake.bus.store.gallery;

import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.Change;
import java.util.Optional;

/**
 * Which photos and videos are wanted.
 *
 * @param fromDay first local day since 1970; {@link Change#TIMELESS} includes undated photos
 * @param toDay the day after the last one
 * @param place an ID from {@code /api/places}
 * @param album an ID from {@code /api/photos/albums}
 * @param zone applies on days when the user's time zone is unknown
 */
public record PhotoFilter(
        int fromDay,
        int toDay,
        Optional<Area.Box> box,
        Optional<String> place,
        Optional<String> album,
        boolean onlyFavourites,
        String zone) {
    /** The first day that comes after undated photos. */
    public static final int FIRST_DAY = Change.TIMELESS + 1;

    /** Photos in any album or none. */
    public PhotoFilter(int fromDay, int toDay, Optional<Area.Box> box, Optional<String> place, String zone) {
        this(fromDay, toDay, box, place, Optional.empty(), false, zone);
    }

    /** The same for photos without a date. */
    public PhotoFilter undated() {
        return new PhotoFilter(Change.TIMELESS, FIRST_DAY, box, place, album, onlyFavourites, zone);
    }

    /** All photos, dated or not. */
    public static PhotoFilter all(String zone) {
        return new PhotoFilter(Change.TIMELESS, Integer.MAX_VALUE, Optional.empty(), Optional.empty(), zone);
    }
}
