package datapunk.lake.store.timeline;

import datapunk.lake.model.Fix;
import datapunk.lake.model.hash.Hash64;
import datapunk.lake.pg.Statements;
import datapunk.lake.timeline.source.ActivityNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The times of rides and runs in a game or indoors. Positions in workout files, and in the source that reports the
 * activity, say nothing about location then. Strava's list of activities thus also covers the files that come with it.
 */
final class VirtualActivities {
    /** The streams of fixes from workout files. */
    static final Set<Long> WORKOUT_FILES =
            Set.of("gpx", "fit", "tcx").stream().map(Hash64::of).collect(Collectors.toUnmodifiableSet());

    /** Points may be this far outside the reported time of their activity, milliseconds. */
    private static final long MARGIN = 60_000;

    /**
     * One activity, UTC milliseconds.
     *
     * @param stream of the fixes of its source
     */
    record Activity(long stream, long start, long end) {
        boolean covers(long time) {
            return time >= start - MARGIN && time <= end + MARGIN;
        }
    }

    private final List<Activity> activities = new ArrayList<>();

    /** Reads those that matter in a period, UTC milliseconds. */
    VirtualActivities(Connection connection, int shard, long from, long to) throws SQLException {
        new Statements(connection, VirtualActivities.class)
                .query("activities", shard, StatementRows.time(from - Fix.DAY), StatementRows.time(to + MARGIN))
                .forEach(row -> {
                    String[] types = (String[]) row.getArray(5).getArray();
                    String[] names = (String[]) row.getArray(6).getArray();
                    if (row.getBoolean(4)
                            || Arrays.stream(types).anyMatch(ActivityNames::isVirtual)
                            || Arrays.stream(names).anyMatch(ActivityNames::isSimulator)) {
                        long start = millis(row.getObject(2, OffsetDateTime.class));
                        long end = Math.min(millis(row.getObject(3, OffsetDateTime.class)), start + Fix.DAY - MARGIN);
                        activities.add(new Activity(Hash64.of(row.getString(1)), start, end));
                    }
                });
    }

    private static long millis(OffsetDateTime time) {
        return time.toInstant().toEpochMilli();
    }

    /** Those during which the fixes of a stream and UTC day are not real. */
    List<Activity> hiding(long stream, int day) {
        return activities.stream()
                .filter(a -> a.stream == stream || WORKOUT_FILES.contains(stream))
                .filter(a -> a.end + MARGIN >= day * Fix.DAY && a.start - MARGIN < (day + 1) * Fix.DAY)
                .toList();
    }

    /** Whether one of them takes most of a time, UTC milliseconds. */
    boolean fill(long start, long end) {
        return activities.stream().anyMatch(a -> 2 * (Math.min(end, a.end) - Math.max(start, a.start)) > end - start);
    }
}
