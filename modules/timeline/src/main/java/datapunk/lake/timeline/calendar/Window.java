package datapunk.lake.timeline.calendar;

import java.time.Duration;
import java.time.LocalDate;
import java.util.stream.LongStream;

/** A period that many series are tested against, with its days computed once. */
public final class Window {
    /** No zone is further from UTC. */
    static final long MAX_OFFSET = Duration.ofHours(18).toMillis();

    /** Series with longer occurrences are not filtered by day. */
    static final long MAX_LENGTH = Duration.ofDays(1).toMillis();

    private static final int MAX_DAYS = 40;

    private final long from;
    private final long to;

    /** The local days on which an occurrence that overlaps it may begin; empty if there are too many. */
    private final long[] days;

    /** From one instant until before another, in UTC milliseconds. */
    public Window(long from, long to) {
        this.from = from;
        this.to = to;
        long first = Math.floorDiv(from - MAX_LENGTH - MAX_OFFSET, MAX_LENGTH);
        long last = Math.floorDiv(to + MAX_OFFSET, MAX_LENGTH);
        this.days = last - first > MAX_DAYS
                ? new long[0]
                : LongStream.rangeClosed(first, last)
                        .map(day -> DaySet.of(LocalDate.ofEpochDay(day)))
                        .toArray();
    }

    /** Returns the start. */
    public long from() {
        return from;
    }

    /** Returns the end. */
    public long to() {
        return to;
    }

    boolean hasDayOf(long daySet) {
        for (long day : days) {
            if ((daySet & day) == day) {
                return true;
            }
        }
        return days.length == 0;
    }
}
