package datapunk.lake.formats.sqlite;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;
import org.sqlite.SQLiteOpenMode;

/**
 * A connection to an untrusted database. The size of values is limited, and so is the work of all queries together, in
 * proportion to the size of the file. Nothing is written, so triggers never run.
 */
public final class ReadOnlyDatabase implements AutoCloseable {
    /** Most bytes of a value, which is Chrome's limit for an address. */
    private static final int MAX_VALUE_BYTES = 2 << 20;

    private static final int MAX_COLUMNS = 32;
    /** Instructions of SQLite that are one unit of work. Reading a whole file takes about one for each byte. */
    private static final int INSTRUCTIONS = 100;

    private static final long MIN_WORK = 100_000;
    private static final int WORK_PER_QUERY = 20;

    private final Connection connection;
    private final Map<List<String>, Lookup> lookups = new HashMap<>();
    private long workLeft;

    /** A query for one row, which is closed with the connection. */
    private record Lookup(PreparedStatement query, List<String> names) {}

    /** Receives a row: its whole numbers as {@link Long}, other numbers as {@link Double}, and texts. */
    @FunctionalInterface
    public interface RowConsumer {
        /** Receives one row without its nulls, by column name. */
        void accept(long rowId, Map<String, Object> row);
    }

    private static final class Cursor {
        private long last = Long.MIN_VALUE;
        private boolean isComplete = true;
    }

    ReadOnlyDatabase(String uri, long bytes) throws SQLException {
        var config = new SQLiteConfig();
        config.setReadOnly(true);
        config.setOpenMode(SQLiteOpenMode.OPEN_URI);
        connection = config.createConnection("jdbc:sqlite:" + uri);
        workLeft = MIN_WORK + (bytes / 4);
        try (Statement statement = connection.createStatement()) {
            limitValues(MAX_VALUE_BYTES);
            ProgressHandler.setHandler(connection, INSTRUCTIONS, new ProgressHandler() {
                @Override
                protected int progress() {
                    return --workLeft < 0 ? 1 : 0;
                }
            });
            statement.execute("pragma trusted_schema = off");
            statement.execute("pragma cell_size_check = on");
            // Keeps the intact tables of a damaged schema readable.
            statement.execute("pragma writable_schema = on");
            // One transaction saves locking the log for each query.
            statement.execute("begin");
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** The stored columns of an ordinary table; empty for a view, a virtual table or a missing one. */
    public List<String> columns(String table) throws SQLException {
        return columns(table, MAX_COLUMNS);
    }

    /** The same, up to a given number. */
    public List<String> columns(String table, int limit) throws SQLException {
        List<String> columns = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement("select c.name from pragma_table_list(?1) t,"
                + " pragma_table_xinfo(?1) c where t.type = 'table' and not t.wr and not c.hidden limit "
                + limit)) {
            query.setString(1, table);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    columns.add(rows.getString(1));
                }
            }
        }
        return columns;
    }

    /** One row as {@link #scan} would give it; empty if it is missing or unreadable. */
    public Map<String, Object> row(String table, String columns, String join, long rowId) {
        List<String> key = List.of(table, columns, join);
        try {
            Lookup lookup = lookups.get(key);
            if (lookup == null) {
                PreparedStatement query = connection.prepareStatement(select(table, columns, join) + "= ?");
                lookup = new Lookup(query, names(query.getMetaData()));
                lookups.put(key, lookup);
            }
            lookup.query().setLong(1, rowId);
            try (ResultSet rows = lookup.query().executeQuery()) {
                return rows.next() ? values(rows, lookup.names()) : Map.of();
            }
        } catch (SQLException e) {
            // The driver discards a statement that has failed.
            lookups.remove(key);
            return Map.of();
        }
    }

    /**
     * Reads one binary value, which may be longer than other values. A null has no bytes.
     *
     * @return empty if the row is missing, or the value is damaged or longer than {@code maxBytes}
     */
    public Optional<byte[]> readBlob(String table, String column, long rowId, int maxBytes) {
        try {
            limitValues(maxBytes);
            try (PreparedStatement query = connection.prepareStatement(select(table, column, "") + "= ?")) {
                query.setLong(1, rowId);
                try (ResultSet rows = query.executeQuery()) {
                    return rows.next()
                            ? Optional.of(Objects.requireNonNullElse(rows.getBytes(2), new byte[0]))
                            : Optional.empty();
                }
            } finally {
                limitValues(MAX_VALUE_BYTES);
            }
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    private void limitValues(int bytes) throws SQLException {
        connection.unwrap(SQLiteConnection.class).setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, bytes);
    }

    private static String select(String table, String columns, String join) {
        return "select t.rowid, " + columns + " from " + table + " t " + join + " where t.rowid ";
    }

    /**
     * Reads all readable rows of a table in the order of their IDs, and continues behind damaged pages.
     *
     * @param columns what to select; the table is called {@code t}
     * @param join a left join, or empty
     * @param unreadable receives the ID of each row that exists but has a damaged or oversized value
     * @return whether every row was found
     */
    public boolean scan(String table, String columns, String join, RowConsumer rows, LongConsumer unreadable) {
        String sql = select(table, columns, join) + ">= ? order by t.rowid";
        var cursor = new Cursor();
        for (long from = cursor.last; !readOn(sql, cursor, rows); from = cursor.last) {
            // Damaged IDs can run backwards.
            long last = Math.max(from, cursor.last);
            cursor.last = probe(table, last);
            if (cursor.last > last) {
                unreadable.accept(cursor.last);
            } else {
                cursor.isComplete = false;
                OptionalLong behind = behindDamage(table, last);
                if (behind.isEmpty()) {
                    break;
                }
                cursor.last = behind.getAsLong();
            }
        }
        return cursor.isComplete;
    }

    /** Reads from behind the cursor, and advances it. Returns whether the end was reached. */
    private boolean readOn(String sql, Cursor cursor, RowConsumer consumer) {
        try (PreparedStatement query = prepare(sql, cursor.last);
                ResultSet rows = query.executeQuery()) {
            List<String> names = names(rows.getMetaData());
            while (rows.next()) {
                long id = rows.getLong(1);
                cursor.isComplete &= id > cursor.last;
                if (id != cursor.last) {
                    consumer.accept(id, values(rows, names));
                    cursor.last = id;
                }
            }
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private static List<String> names(ResultSetMetaData columns) throws SQLException {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            names.add(columns.getColumnLabel(i));
        }
        return names;
    }

    private static Map<String, Object> values(ResultSet rows, List<String> names) throws SQLException {
        Map<String, Object> row = new LinkedHashMap<>();
        for (int i = 1; i < names.size(); i++) {
            switch (rows.getObject(i + 1)) {
                case null -> {}
                case Integer number -> row.put(names.get(i), number.longValue());
                case byte[] bytes -> row.put(names.get(i), new String(bytes, StandardCharsets.UTF_8));
                case Object value -> row.put(names.get(i), value);
            }
        }
        return row;
    }

    private PreparedStatement prepare(String sql, long after) throws SQLException {
        workLeft -= WORK_PER_QUERY;
        if (workLeft < 0 || after == Long.MAX_VALUE) {
            throw new SQLException("nothing more can be read");
        }
        PreparedStatement query = connection.prepareStatement(sql);
        // With "> after", SQLite would start in the page before, which may be the damaged one.
        query.setLong(1, after + 1);
        return query;
    }

    /** The next ID, or the given one if none can be found. */
    private long probe(String table, long after) {
        try (PreparedStatement query =
                        prepare("select rowid from " + table + " where rowid >= ? order by rowid limit 1", after);
                ResultSet rows = query.executeQuery()) {
            return rows.next() ? Math.max(after, rows.getLong(1)) : after;
        } catch (SQLException e) {
            return after;
        }
    }

    /** The lowest ID behind which reading works again. The steps grow slowly, so that few intact pages are passed over. */
    private OptionalLong behindDamage(String table, long from) {
        long start = Math.max(from, 0);
        long bad = start;
        while (workLeft > 0 && bad < Integer.MAX_VALUE) {
            long good = bad + 1 + ((bad - start) / 16);
            if (probe(table, good) > good) {
                while (good - bad > 1) {
                    long middle = bad + ((good - bad) / 2);
                    if (probe(table, middle) > middle) {
                        good = middle;
                    } else {
                        bad = middle;
                    }
                }
                return OptionalLong.of(good);
            }
            bad = good;
        }
        return OptionalLong.empty();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
