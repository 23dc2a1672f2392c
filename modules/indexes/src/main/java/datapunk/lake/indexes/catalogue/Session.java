package datapunk.lake.indexes.catalogue;

import datapunk.lake.pg.Statements;
import datapunk.lake.pg.Statements.RowReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Runs statements on a connection. One thread uses it, and any thread may cancel it. */
public final class Session {
    /** The SQLSTATE of a cancelled statement. */
    public static final String CANCELLED = "57014";

    /** Index definitions are compared as text, which must not depend on the role's settings. */
    public static final String SETTINGS =
            "set intervalstyle = postgres; set quote_all_identifiers = off; set jit = off";

    private final Connection connection;
    private volatile @Nullable Statement running;
    private volatile boolean isCancelled;

    /** Work on the connection. */
    public interface Work<T> {
        /** Does the work. */
        T run() throws SQLException;
    }

    /** A session on a connection that the caller closes. */
    public Session(Connection connection) {
        this.connection = connection;
    }

    /** A session for the queries that a request waits for, in the connection's current transaction. */
    public static Session forListing(Connection connection) throws SQLException {
        var session = new Session(connection);
        session.run(SETTINGS + "; set statement_timeout = '10s'");
        return session;
    }

    /** An identifier for SQL. */
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** The first line of PostgreSQL's message. The other lines can quote rows. */
    public static String primaryMessage(SQLException error) {
        ServerErrorMessage sent = error instanceof PSQLException psql ? psql.getServerErrorMessage() : null;
        return String.valueOf(sent == null ? error.getMessage() : sent.getMessage());
    }

    /** Whether an error ends a job, because it was cancelled or the connection is lost. */
    public static boolean isFatal(SQLException error) {
        return String.valueOf(error.getSQLState()).matches("(08|57).*|25006");
    }

    /** The rows of a query. Without parameters, a question mark in it is not a placeholder. */
    public <T> List<T> list(String sql, RowReader<T> reader, Object... parameters) throws SQLException {
        try (Statement statement =
                parameters.length == 0 ? connection.createStatement() : connection.prepareStatement(sql)) {
            running = statement;
            if (isCancelled) {
                throw new SQLException("The job was cancelled", CANCELLED);
            }
            List<T> values = new ArrayList<>();
            if (execute(statement, sql, parameters)) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        values.add(reader.read(rows));
                    }
                }
            }
            return values;
        } finally {
            running = null;
        }
    }

    private static boolean execute(Statement statement, String sql, Object[] parameters) throws SQLException {
        if (!(statement instanceof PreparedStatement prepared)) {
            statement.setEscapeProcessing(false);
            return statement.execute(sql);
        }
        Statements.bind(prepared, parameters);
        return prepared.execute();
    }

    /** The first value of a query, as text. */
    public String text(String sql, Object... parameters) throws SQLException {
        return list(sql, row -> row.getString(1), parameters).getFirst();
    }

    /** The first value of a query, as a number. */
    public long number(String sql, Object... parameters) throws SQLException {
        return list(sql, row -> row.getLong(1), parameters).getFirst();
    }

    /** Runs a statement. */
    public void run(String sql, Object... parameters) throws SQLException {
        list(sql, _ -> true, parameters);
    }

    /** Runs work in a transaction. The connection must have autocommit on. */
    public <T> T transaction(Work<T> work) throws SQLException {
        connection.setAutoCommit(false);
        try {
            T result = work.run();
            connection.commit();
            return result;
        } finally {
            if (!connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        }
    }

    /** Another session on the same connection, for cleaning up after a cancellation. */
    public Session uncancelled() {
        return new Session(connection);
    }

    /** Whether it was cancelled. */
    public boolean isCancelled() {
        return isCancelled;
    }

    /** Cancels the current statement and all later ones. Blocks briefly. */
    public void cancel() throws SQLException {
        isCancelled = true;
        Statement statement = running;
        if (statement != null) {
            statement.cancel();
        }
    }
}
