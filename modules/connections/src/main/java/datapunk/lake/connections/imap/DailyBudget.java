package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.SyncPostponedException;
import datapunk.lake.connections.source.SyncTarget;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Limits the bytes that are fetched in any 24 hours. It keeps a sum for each hour in a cursor, which outlasts a restart
 * and a full sync. A sum counts until 24 hours after the end of its hour.
 *
 * <p>With 2 GB a day and 7 GB of email, a sync on Monday at 10:20 fetches 2 GB by 10:50 and puts off 5 GB. It continues on
 * Tuesday at 11:00. Three more rounds are needed, so it expects to end on Thursday.
 */
final class DailyBudget {
    /** The limit of a server that has none. */
    static final long UNLIMITED = Long.MAX_VALUE;

    private static final String KEY = "budget";
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int HOURS_COUNTED = 25;

    private final SyncTarget target;
    private final long limit;
    private final InstantSource clock;

    /** The bytes by hours since 1970. */
    private final NavigableMap<Long, Long> spent = new TreeMap<>();

    private boolean isChanged;
    private long postponed;

    DailyBudget(SyncTarget target, long limit, InstantSource clock) {
        this.target = target;
        this.limit = limit;
        this.clock = clock;
        String stored = limit == UNLIMITED ? null : target.readCursors(KEY).get(KEY);
        if (stored != null) {
            for (String entry : stored.split(" ", -1)) {
                String[] numbers = entry.split("=", 2);
                // An hour in the future comes from a clock that was wrong, and would block the sync until then.
                long hour = Long.parseLong(numbers[0]);
                isChanged |= hour > readHour();
                spent.merge(Math.min(hour, readHour()), Long.valueOf(numbers[1]), Long::sum);
            }
        }
    }

    private long readHour() {
        return clock.millis() / HOUR.toMillis();
    }

    /** Returns whether emails of this size may be fetched now, and otherwise counts them as put off. */
    boolean admit(long bytes) {
        spent.headMap(readHour() - HOURS_COUNTED, true).clear();
        if (postponed == 0 && spent.values().stream().mapToLong(Long::longValue).sum() < limit) {
            return true;
        }
        postponed += Math.max(1, bytes);
        return false;
    }

    void spend(long bytes) {
        spent.merge(readHour(), bytes, Long::sum);
        isChanged = limit != UNLIMITED;
    }

    /** Stores what has been spent. That is due before an import, because a download counts even if its import fails. */
    void save() {
        if (isChanged) {
            target.saveCursors(
                    Map.of(KEY, spent.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "))));
        }
        isChanged = false;
    }

    /** Ends the sync if it has put off any email. It continues once the whole budget is free again. */
    void requireNothingPostponed() {
        if (postponed > 0) {
            long lastHour = spent.isEmpty() ? readHour() : spent.lastKey();
            Instant resume = Instant.EPOCH.plus(HOUR.multipliedBy(lastHour + HOURS_COUNTED));
            long furtherRounds = Math.ceilDiv(postponed, limit) - 1;
            throw new SyncPostponedException(resume, resume.plus(HOUR.multipliedBy(furtherRounds * HOURS_COUNTED + 1)));
        }
    }
}
