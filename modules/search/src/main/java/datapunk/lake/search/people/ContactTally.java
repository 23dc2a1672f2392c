package datapunk.lake.search.people;

import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.search.index.Participant.Role;
import java.time.Instant;
import java.util.Optional;

/** Counts records, and finds the first and the last one that has taken place. */
final class ContactTally {
    private final long now;
    private int records;
    private int lastRecord = -1;
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;

    ContactTally(long now) {
        this.now = now;
    }

    /** Adds a record by its number. One that names a person twice counts once. */
    void add(int record, long time, Role role) {
        records += record == lastRecord ? 0 : 1;
        lastRecord = record;
        if (time != FeedItem.NO_TIME && time <= now && role != Role.ABSENT) {
            first = Math.min(first, time);
            last = Math.max(last, time);
        }
    }

    int records() {
        return records;
    }

    Optional<Instant> first() {
        return first > last ? Optional.empty() : Optional.of(Instant.ofEpochMilli(first));
    }

    Optional<Instant> last() {
        return first > last ? Optional.empty() : Optional.of(Instant.ofEpochMilli(last));
    }
}
