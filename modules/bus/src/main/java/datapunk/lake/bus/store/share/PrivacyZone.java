package datapunk.lake.bus.store.share;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.geo.privacy.HiddenArea;
import java.util.UUID;

/**
 * A circle that no share link shows.
 *
 * @param name empty for a home that the user has not named
 * @param radius metres
 * @param home whether it was made from a home of the timeline
 * @param removable false while the timeline has that home
 * @param hiddenArea the larger circle that is removed for it
 */
public record PrivacyZone(
        UUID id,
        String name,
        double lon,
        double lat,
        int radius,
        boolean home,
        boolean enabled,
        boolean removable,
        @JsonField("hidden_area") HiddenArea hiddenArea)
        implements BusMessage {
    /** The smallest radius, which is also the default. */
    public static final int MIN_RADIUS = 200;

    public static final int MAX_RADIUS = 5000;

    /** The middle of a home drifts as points are added. Within this distance it is the same home; metres. */
    public static final int SAME_HOME = 100;
}
