package datapunk.lake.store.write;

import datapunk.lake.bus.store.Change;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.change.ChangeLog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Runs small SQL statements from files, with positional values. */
public final class Statements {
    private final Connection connection;
    private final Class<?> beside;

    Statements(Connection connection) {
        this(connection, Statements.class);
    }

    /** The statements in the package of a class. */
    public Statements(Connection connection, Class<?> beside) {
        this.connection = connection;
        this.beside = beside;
    }

    /**
     * Prepares a statement; the caller closes it. Values: Integer, Long, Boolean, String, UUID, byte[], int[], long[],
     * String[], Optional.
     */
    public PreparedStatement prepare(String name, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(Sql.of(beside, name));
        bind(statement, values);
        return statement;
    }

    /** Sets all values of a statement; a NUL character, which PostgreSQL cannot hold, is replaced. */
    static void bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            @Nullable Object value = values[i];
            if (value instanceof Optional<?> optional) {
                value = optional.orElse(null);
            }
            if (value instanceof String text) {
                value = text.replace('\u0000', '\ufffd');
            }
            statement.setObject(i + 1, value);
        }
    }

    /** Runs a statement. @return number of changed rows */
    public int update(String name, Object... values) throws SQLException {
        try (PreparedStatement s = prepare(name, values)) {
            return s.executeUpdate();
        }
    }

    /** Runs a statement once for each list of values, in one round trip, and returns the number of changed rows. */
    int updateEach(String name, List<List<Object>> rows) throws SQLException {
        try (PreparedStatement s = prepare(name)) {
            for (List<Object> values : rows) {
                bind(s, values.toArray());
                s.addBatch();
            }
            return Arrays.stream(s.executeBatch()).sum();
        }
    }

    /** Runs a query. @return whether it has a row */
    public boolean returnsRow(String name, Object... values) throws SQLException {
        try (PreparedStatement s = prepare(name, values);
                var rows = s.executeQuery()) {
            return rows.next();
        }
    }

    /** Runs a query. @return the number in its first row */
    public long queryLong(String name, Object... values) throws SQLException {
        try (PreparedStatement s = prepare(name, values);
                var rows = s.executeQuery()) {
            rows.next();
            return rows.getLong(1);
        }
    }

    /** Runs a query, and returns the values of its first column. */
    public <T> List<T> queryList(String name, Class<T> type, Object... values) throws SQLException {
        List<T> list = new ArrayList<>();
        try (PreparedStatement s = prepare(name, values);
                var rows = s.executeQuery()) {
            while (rows.next()) {
                list.add(rows.getObject(1, type));
            }
        }
        return list;
    }

    /** Writes a change into the change log and deletes the oldest. @param hint whether other processes are notified */
    Change logChange(Change change, boolean hint) throws SQLException {
        return logChange(change, hint, new EventWriter(this, change.owner()));
    }

    /** The same. @param events of the transaction; they are written, and after them that days have changed */
    Change logChange(Change change, boolean hint, EventWriter events) throws SQLException {
        int shard = change.owner().shard();
        long generation = change.generation();
        returnsRow(
                "change_log",
                shard,
                generation,
                change.isEverything(),
                change.isEmptied(),
                change.isErased(),
                kinds(change),
                change.days(),
                change.cells(),
                Optional.of(change.unchanged().stream().map(Enum::name).toArray(String[]::new)),
                shard,
                generation - ChangeLog.KEPT_CHANGES,
                hint,
                shard + ":" + generation);
        events.changed(change).write();
        return change;
    }

    /** Null for all kinds, so that those which a later version adds are among them. */
    private static Optional<String[]> kinds(Change change) {
        return change.kinds().equals(Change.ALL_KINDS)
                ? Optional.empty()
                : Optional.of(change.kinds().stream().map(ObservationKind::code).toArray(String[]::new));
    }

    /** An array of uuids for this connection. */
    java.sql.Array uuids(java.util.Collection<UUID> ids) throws SQLException {
        return connection.createArrayOf("uuid", ids.toArray());
    }
}
