package datapunk.lake.timeline.stated;

import datapunk.lake.timeline.track.Track;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * A stay that a source states, such as a visit of Google Timeline.
 *
 * @param id of the item
 * @param start UTC milliseconds
 * @param end UTC milliseconds
 * @param lon 1e-7 degrees
 * @param lat 1e-7 degrees
 * @param level 0 for a whole place, more for a part of one, such as a shop in a mall
 */
public record StatedStay(UUID id, long start, long end, int lon, int lat, int level) {
    /** Stands for both coordinates if the source names the stay without saying where it was. */
    public static final int NO_POSITION = Integer.MIN_VALUE;

    /** This stay with a position: its own, or else the median of the points during it. Empty if there are none. */
    public Optional<StatedStay> locate(Track track) {
        if (lon != NO_POSITION) {
            return Optional.of(this);
        }
        int first = track.firstFrom(start);
        int count = track.firstFrom(end + 1) - first;
        if (count == 0) {
            return Optional.empty();
        }
        int[] lons =
                IntStream.range(first, first + count).map(track::lon).sorted().toArray();
        int[] lats =
                IntStream.range(first, first + count).map(track::lat).sorted().toArray();
        return Optional.of(new StatedStay(id, start, end, lons[count / 2], lats[count / 2], level));
    }
}
