package datapunk.lake.timeline.stated;

import datapunk.lake.timeline.move.Path;
import java.util.UUID;

/**
 * A move that a source states, such as an activity of Google Timeline.
 *
 * @param id of the item
 * @param start UTC milliseconds
 * @param end UTC milliseconds
 * @param word the source's word for the mode, empty if it does not say
 * @param metres the reported distance, 0 if there is none
 * @param path the reported route or its end points, {@link Path#NONE} if there is none
 */
public record StatedMove(UUID id, long start, long end, String word, int metres, Path path) {
    /** A move of which only time and mode are reported. */
    public StatedMove(UUID id, long start, long end, String word) {
        this(id, start, end, word, 0, Path.NONE);
    }
}
