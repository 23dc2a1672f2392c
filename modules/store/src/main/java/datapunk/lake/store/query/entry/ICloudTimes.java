package datapunk.lake.store.query.entry;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Completes the time of a photo from its row in an iCloud export, which has the UTC time cut to the minute.
 *
 * <p>A file keeps its own time. If that has no zone, its difference from the row gives the offset: 17:41:40 in the file
 * and 12:11 in the row make +05:30, so the photo is from 12:11:40 UTC. A file without a time gets that of the row.
 */
final class ICloudTimes {
    private static final long MINUTE = 60_000;
    private static final long QUARTER_HOUR = 15 * MINUTE;
    private static final long WESTERNMOST = -12 * 60 * MINUTE;
    private static final long EASTERNMOST = 14 * 60 * MINUTE;
    /** A row lacks the seconds, and the video of a live photo starts a little earlier than its still. */
    private static final long TOLERANCE = MINUTE + 3_000;

    private ICloudTimes() {}

    /** Whether an item has the time of a row, in any zone. */
    static boolean agree(Told item, Told row) {
        return findOffset(item, row)
                .filter(offset -> Math.abs(subtract(item, row) - offset) <= TOLERANCE)
                .isPresent();
    }

    /** Whether two rows are from the same minute, or from neighbouring ones. */
    static boolean isSameMinute(Told one, Told other) {
        return one.hasTime() && other.hasTime() && Math.abs(subtract(one, other)) <= MINUTE;
    }

    private static long subtract(Told item, Told row) {
        return item.entry().start() - row.entry().start();
    }

    /** The difference of the times in milliseconds, rounded to a quarter of an hour, if a zone can have it. */
    private static Optional<Long> findOffset(Told item, Told row) {
        if (item.stored().isEmpty() || row.stored().isEmpty() || item.details().isDateOnly()) {
            return Optional.empty();
        }
        return Optional.of(Math.round(subtract(item, row) / (double) QUARTER_HOUR) * QUARTER_HOUR)
                .filter(offset -> offset >= WESTERNMOST && offset <= EASTERNMOST);
    }

    /** Applies the rows among the items of a photo to its first item. */
    static List<Told> apply(List<Told> items, LongPredicate isDeleted) {
        Told first = items.getFirst();
        Optional<Told> dated = items.stream()
                .filter(item -> item.entry().source().equals(Photos.ICLOUD) && item.hasTime())
                .min(Comparator.comparing((Told row) -> !agree(first, row))
                        .thenComparingLong(row -> row.entry().start()))
                .flatMap(row -> date(first, row));
        if (dated.isEmpty()) {
            return items;
        }
        Told told = dated.get();
        List<Told> completed = new ArrayList<>(items);
        // A file without a time keeps its position when a period is deleted.
        boolean losesPosition =
                !told.details().point().isEmpty() && isDeleted.test(told.entry().start());
        completed.set(0, losesPosition ? told.with(told.details().withoutPosition()) : told);
        return completed;
    }

    private static Optional<Told> date(Told file, Told row) {
        if (!file.hasTime() || (file.details().hasWeakTime() && !agree(file, row))) {
            long time = row.entry().start();
            return Optional.of(file.at(time, time, false).with(file.details().dated(Optional.empty())));
        }
        return findOffset(file, row).filter(_ -> file.details().isWallClock()).map(offset -> {
            long time = file.entry().start() - offset;
            var zone = ZoneOffset.ofTotalSeconds((int) (offset / 1_000));
            return file.at(time, time, false).with(file.details().dated(Optional.of(zone)));
        });
    }
}
