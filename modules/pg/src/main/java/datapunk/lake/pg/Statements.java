package datapunk.lake.pg;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs statements with positional values on a JDBC connection, which the caller commits and closes. It blocks;
 * {@link Queries} does not.
 */
public final class Statements {
    private final Connection connection;
    private final UnaryOperator<String> sqlByName;

    /** Runs the SQL files in the package of a class. */
    public Statements(Connection connection, Class<?> beside) {
        this(connection, name -> Sql.of(beside, name));
    }

    private Statements(Connection connection, UnaryOperator<String> sqlByName) {
        this.connection = connection;
        this.sqlByName = sqlByName;
    }

    /** Takes the SQL itself in place of a file's name, for statements that are short or generated. */
    public static Statements inline(Connection connection) {
        return new Statements(connection, UnaryOperator.identity());
    }

    /** Returns the connection. */
    public Connection connection() {
        return connection;
    }

    /** Prepares a statement, which the caller closes. */
    public PreparedStatement prepare(String name, @Nullable Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sqlByName.apply(name));
        bind(statement, values);
        return statement;
    }

    /**
     * Sets the values of a statement. An empty {@link Optional} is null. In a string, the NUL character is replaced,
     * because PostgreSQL cannot store it.
     */
    public static void bind(PreparedStatement statement, @Nullable Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            Object value = values[i] instanceof Optional<?> optional ? optional.orElse(null) : values[i];
            statement.setObject(i + 1, value instanceof String text ? text.replace('\u0000', '\ufffd') : value);
        }
    }

    /** Runs a statement and ignores its result. */
    public void execute(String name, @Nullable Object... values) throws SQLException {
        try (var statement = prepare(name, values)) {
            statement.execute();
        }
    }

    /** Runs a statement that returns no rows, and returns the number of changed rows. */
    public int update(String name, @Nullable Object... values) throws SQLException {
        try (var statement = prepare(name, values)) {
            return statement.executeUpdate();
        }
    }

    /** Runs a statement once for each list of values, in one round trip, and returns the number of changed rows. */
    public int updateEach(String name, List<List<Object>> rows) throws SQLException {
        try (var statement = prepare(name)) {
            for (List<Object> values : rows) {
                bind(statement, values.toArray());
                statement.addBatch();
            }
            return Arrays.stream(statement.executeBatch()).sum();
        }
    }

    /** Returns a query, which runs when its rows are read. */
    public Query query(String name, @Nullable Object... values) {
        return new Query(name, values);
    }

    /** Runs a query, and returns whether it has a row. */
    public boolean returnsRow(String name, @Nullable Object... values) throws SQLException {
        return query(name, values).first(_ -> true).isPresent();
    }

    /** Runs a query, and returns the number in its first row. Without a row, it throws an {@link SQLException}. */
    public long queryLong(String name, @Nullable Object... values) throws SQLException {
        try (var statement = prepare(name, values);
                var rows = statement.executeQuery()) {
            rows.next();
            return rows.getLong(1);
        }
    }

    /** Runs a query, and returns the values of its first column. */
    public <T> List<T> queryList(String name, Class<T> type, @Nullable Object... values) throws SQLException {
        return query(name, values).list(row -> row.getObject(1, type));
    }

    /** Returns the IDs as a value of the type {@code uuid[]}. */
    public Array uuids(Collection<UUID> ids) throws SQLException {
        return connection.createArrayOf("uuid", ids.toArray());
    }

    /** Makes a value from a row. */
    public interface RowReader<T> {
        /** Reads the current row. */
        T read(ResultSet row) throws SQLException;
    }

    /** Receives rows one at a time. */
    public interface RowConsumer {
        /** Receives the current row. */
        void accept(ResultSet row) throws SQLException;
    }

    /** A query with its values. Each method runs it. */
    public final class Query {
        private final String name;
        private final @Nullable Object[] values;

        private Query(String name, @Nullable Object[] values) {
            this.name = name;
            this.values = values;
        }

        /** Passes each row to the consumer. */
        public void forEach(RowConsumer consumer) throws SQLException {
            forEach(0, consumer);
        }

        /** Fetches so many rows at a time, which works only in a transaction. Zero keeps the driver's setting. */
        public void forEach(int fetchSize, RowConsumer consumer) throws SQLException {
            try (var statement = prepare(name, values)) {
                if (fetchSize > 0) {
                    statement.setFetchSize(fetchSize);
                }
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) {
                        consumer.accept(rows);
                    }
                }
            }
        }

        /** Returns a value for each row, in a list that the caller may change. */
        public <T> List<T> list(RowReader<T> reader) throws SQLException {
            List<T> list = new ArrayList<>();
            forEach(row -> list.add(reader.read(row)));
            return list;
        }

        /** Returns the value of the first row, if there is one. */
        public <T> Optional<T> first(RowReader<T> reader) throws SQLException {
            try (var statement = prepare(name, values);
                    var rows = statement.executeQuery()) {
                return rows.next() ? Optional.of(reader.read(rows)) : Optional.empty();
            }
        }

        /** Returns all rows, with each column as text. */
        public List<List<String>> texts() throws SQLException {
            return list(row -> {
                List<String> columns = new ArrayList<>();
                for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                    columns.add(row.getString(column));
                }
                return columns;
            });
        }
    }
}
