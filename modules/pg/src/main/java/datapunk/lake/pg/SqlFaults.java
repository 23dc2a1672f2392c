package datapunk.lake.pg;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.trace.ErrorText;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.ClosedConnectionException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * Translates database errors into faults, by their SQLSTATE (PostgreSQL manual, appendix A). The words of a driver or of
 * the database are for the log and never part of a fault.
 */
public final class SqlFaults {
    /** The database cannot be reached or is shutting down; trying again later helps. */
    public static final String AWAY = "database-away";
    /** The disk of the database is full. */
    public static final String FULL = "database-full";
    /** The database lets nobody in with this address. */
    public static final String REFUSED = "database-refused";
    /** An encrypted connection cannot be made as the URL asks. */
    public static final String TLS = "database-tls";

    /** No synchronous standby confirms commits. It has the code {@link #AWAY}, so that callers wait and try again. */
    public static final Fault NO_QUORUM = Fault.outside(
            AWAY,
            "The database cannot confirm changes because no synchronous standby is responding. This change may or may"
                    + " not have been saved. Try again later.");

    static final Fault TIMED_OUT = new Fault(
            Fault.Category.CAPACITY, "too-much", "The query timed out. Request a smaller area or a shorter period.");

    /** The SQLSTATE of a standby or demoted primary that is asked to write. */
    static final String READ_ONLY = "25006";

    /** The constraint that the triggers of the write fence name. */
    private static final String FENCE = "fence";

    private static final Logger LOG = Logger.getLogger(SqlFaults.class.getName());

    private SqlFaults() {}

    /** The fault for an error of either driver, also when other exceptions are around it. */
    public static FaultException of(Throwable error) {
        Optional<Throwable> known = find(error, FaultException.class::isInstance);
        if (known.isPresent()) {
            return (FaultException) known.get();
        }
        if (isFenced(error)) {
            return AccountApi.MOVING.exception();
        }
        return state(error).map(state -> ofState(state, error)).orElseGet(() -> withoutState(error));
    }

    /** Whether an account's fence has refused a write. The error may be a driver's or already a fault. */
    public static boolean isFenced(Throwable error) {
        return AccountApi.isMoving(error)
                || find(error, e -> FENCE.equals(constraint(e))).isPresent();
    }

    private static @Nullable String constraint(Throwable error) {
        if (error instanceof PSQLException jdbc) {
            ServerErrorMessage message = jdbc.getServerErrorMessage();
            return message == null ? null : message.getConstraint();
        }
        return error instanceof PgException pg ? pg.getConstraint() : null;
    }

    private static FaultException withoutState(Throwable error) {
        if (find(error, e -> text(e).contains("wait queue")).isPresent()) {
            return busy();
        }
        if (find(error, SqlFaults::isLostConnection).isPresent()) {
            return away();
        }
        LOG.log(Level.SEVERE, "event=database-use-failed", error);
        return new Fault(
                        Fault.Category.LAKE,
                        "internal",
                        "Internal error while accessing the database. See the server log for details.")
                .exception();
    }

    private static FaultException ofState(String state, Throwable error) {
        if (state.startsWith("08") || state.startsWith("57P") || state.equals("25P03") || state.equals(READ_ONLY)) {
            return away();
        }
        if (state.equals(Quorum.UNCONFIRMED)) {
            LOG.warning("event=commit-unconfirmed");
            return NO_QUORUM.exception();
        }
        if (state.equals("40001") || state.equals("40P01") || state.equals("55P03")) {
            return busy();
        }
        if (state.equals("57014")) {
            return TIMED_OUT.exception();
        }
        LOG.warning(() -> "event=database-error state=" + state + " why=\"" + ErrorText.of(error) + "\"");
        if (state.startsWith("53")) {
            return Fault.outside(
                            FULL,
                            "The database is out of disk space or memory. Free some on the database server, and the lake"
                                    + " will resume.")
                    .exception();
        }
        if (state.startsWith("28")) {
            return Fault.outside(
                            REFUSED,
                            "The database rejected the user name or password. Correct them in lake.database.url.")
                    .exception();
        }
        if (state.equals("3D000")) {
            return Fault.outside(REFUSED, "The database does not exist. Create it, or correct lake.database.url.")
                    .exception();
        }
        return new Fault(
                        Fault.Category.LAKE,
                        "database-error",
                        "A database query failed. See the server log for details.")
                .exception();
    }

    private static FaultException away() {
        return Fault.outside(AWAY, "The database is unavailable. The lake will resume when it is back.")
                .exception();
    }

    private static FaultException busy() {
        return new Fault(Fault.Category.CAPACITY, "database-busy", "The database is busy. Try again.").exception();
    }

    private static boolean isLostConnection(Throwable error) {
        return error instanceof ClosedConnectionException
                || error instanceof IOException
                || error instanceof SQLException
                || error instanceof TimeoutException
                || text(error).contains("closed")
                || text(error).contains("connection refused")
                || text(error).contains("ssl ")
                || text(error).contains("timeout");
    }

    private static String text(Throwable error) {
        return String.valueOf(error.getMessage()).toLowerCase(Locale.ROOT);
    }

    static Optional<String> state(Throwable error) {
        return find(error, e -> sqlState(e) != null).map(SqlFaults::sqlState);
    }

    private static @Nullable String sqlState(Throwable error) {
        return error instanceof SQLException sql
                ? sql.getSQLState()
                : error instanceof PgException pg ? pg.getSqlState() : null;
    }

    /** The first of an error and its causes that is like this. */
    static Optional<Throwable> find(Throwable error, Predicate<Throwable> wanted) {
        for (@Nullable Throwable e = error; e != null; e = e.getCause()) {
            if (wanted.test(e)) {
                return Optional.of(e);
            }
        }
        return Optional.empty();
    }
}
