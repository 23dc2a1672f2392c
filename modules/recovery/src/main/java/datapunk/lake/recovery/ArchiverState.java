package datapunk.lake.recovery;

import datapunk.lake.pg.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What the primary reports about its archiving.
 *
 * @param failing whether the last attempt failed
 * @param waiting the number of files that are not archived yet
 * @param delay how long the oldest of them has been waiting
 */
public record ArchiverState(
        String systemId,
        long timeline,
        Optional<Instant> lastArchived,
        long failures,
        boolean failing,
        long waiting,
        Duration delay) {
    private static final Duration STUCK_AFTER = Duration.ofMinutes(5);
    private static final long SEGMENT_BYTES = 16L << 20;

    /** Reads it. */
    public static ArchiverState read(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(Sql.of(ArchiverState.class, "archiver"))) {
            row.next();
            return new ArchiverState(
                    row.getString("system_id"),
                    Long.parseLong(row.getString("timeline"), 16),
                    Optional.ofNullable(row.getTimestamp("last_archived_time")).map(Timestamp::toInstant),
                    row.getLong("failed_count"),
                    row.getBoolean("failing"),
                    row.getLong("waiting"),
                    Duration.ofSeconds(row.getLong("delay")));
        }
    }

    /** Commits an empty transaction. Recovery to a time needs a later commit as proof that nothing is missing. */
    public static void markTime(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("select pg_current_xact_id()");
        }
    }

    /** Whether WAL is waiting because archiving fails or has fallen behind. */
    public boolean isStuck() {
        return waiting > 0 && (failing || delay.compareTo(STUCK_AFTER) > 0);
    }

    long waitingBytes() {
        return waiting * SEGMENT_BYTES;
    }
}
