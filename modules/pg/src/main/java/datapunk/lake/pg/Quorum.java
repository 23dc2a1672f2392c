package datapunk.lake.pg;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLWarning;

/**
 * Confirms that a commit has reached the synchronous standbys. A successful commit alone does not show that: PostgreSQL
 * reports success with a warning if the wait was cancelled, and does not wait at all for a transaction that wrote
 * nothing, even if it read a commit that no standby has.
 */
final class Quorum {
    /** The SQLSTATE, of our own, for a commit that may exist on the primary only. */
    static final String UNCONFIRMED = "LK002";

    /** A role that is set to receive only errors would never see the warning. */
    static final String SEND_WARNINGS = "set client_min_messages = warning";

    /** Makes its transaction wait until the standbys have everything that is visible to it. Free without standbys. */
    static final String BARRIER = """
            do $$ begin
                if current_setting('synchronous_standby_names') <> '' then
                    perform pg_logical_emit_message(true, 'lake', ''::text);
                end if;
            end $$""";

    private Quorum() {}

    /** Commits the transaction. Returns only when the standbys have it and everything that it has read. */
    static void commit(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(BARRIER);
        }
        connection.clearWarnings();
        connection.commit();
        for (SQLWarning warning = connection.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            if (warning instanceof PSQLWarning sent
                    && sent.getServerErrorMessage() != null
                    && isAbandonedWait(sent.getServerErrorMessage().getRoutine())) {
                throw unconfirmed();
            }
        }
    }

    /** Whether a warning from this server routine means that the wait was given up. Its text depends on the locale. */
    static boolean isAbandonedWait(@Nullable String routine) {
        return "SyncRepWaitForLSN".equals(routine);
    }

    static SQLException unconfirmed() {
        return new SQLException("The wait for a synchronous standby was cancelled", UNCONFIRMED);
    }
}
