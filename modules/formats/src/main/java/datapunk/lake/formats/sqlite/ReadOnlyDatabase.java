package datapunk.lake.formats.sqlite;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    private long workLeft;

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
            connection.unwrap(SQLiteConnection.class).setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, MAX_VALUE_BYTES);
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
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** The stored columns of an ordinary table; empty for a view, a virtual table or a missing one. */
    public List<String> columns(String table) throws SQLException {
        List<String> columns = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement("select c.name from pragma_table_list(?1) t,"
                + " pragma_table_xinfo(?1) c where t.type = 'table' and not t.wr and not c.hidden limit "
                + MAX_COLUMNS)) {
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
        try (PreparedStatement query = connection.prepareStatement(select(table, columns, join) + "= ?")) {
            query.setLong(1, rowId);
            try (ResultSet rows = query.executeQuery()) {
                return rows.next() ? values(rows, names(rows)) : Map.of();
            }
        } catch (SQLException e) {
            return Map.of();
        }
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
            String[] names = names(rows);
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

    private static String[] names(ResultSet rows) throws SQLException {
        String[] names = new String[rows.getMetaData().getColumnCount() + 1];
        for (int i = 1; i < names.length; i++) {
            names[i] = rows.getMetaData().getColumnLabel(i);
        }
        return names;
    }

    private static Map<String, Object> values(ResultSet rows, String[] names) throws SQLException {
        Map<String, Object> row = new LinkedHashMap<>();
        for (int i = 2; i < names.length; i++) {
            switch (rows.getObject(i)) {
                case null -> {}
                case Integer number -> row.put(names[i], number.longValue());
                case byte[] bytes -> row.put(names[i], new String(bytes, StandardCharsets.UTF_8));
                case Object value -> row.put(names[i], value);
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
