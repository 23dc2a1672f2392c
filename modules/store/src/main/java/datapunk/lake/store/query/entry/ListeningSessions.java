package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.timeline.entry.Entry;
import java.time.Duration;

/** Divides plays into sessions at long pauses. */
final class ListeningSessions {
    private static final long MAX_PAUSE = Duration.ofMinutes(30).toMillis();

    private String first = "";
    private long end;

    /** Takes the next play in order of start, and returns the entry ID of the first play of its session. */
    String add(Entry play) {
        boolean isNew = first.isEmpty() || play.start() - end > MAX_PAUSE;
        if (isNew) {
            first = new ItemId(play.start(), play.id()).text();
        }
        end = isNew ? play.end() : Math.max(end, play.end());
        return first;
    }
}
