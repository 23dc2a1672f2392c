package datapunk.lake.mail.index;

import datapunk.lake.pg.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;

/** Runs the statements of this package within one transaction. */
record Statements(Connection connection) {
    private static final int FETCH_SIZE = 500;

    /** Receives rows one at a time. */
    interface RowConsumer {
        void accept(ResultSet row) throws SQLException;
    }

    void run(String name, Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(name, parameters)) {
            statement.execute();
        }
    }

    void forEach(String name, RowConsumer consumer, Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(name, parameters)) {
            statement.setFetchSize(FETCH_SIZE);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    consumer.accept(rows);
                }
            }
        }
    }

    static long[] longs(ResultSet row, int column) throws SQLException {
        return Arrays.stream((Long[]) row.getArray(column).getArray())
                .mapToLong(Long::longValue)
                .toArray();
    }

    private PreparedStatement prepare(String name, Object... parameters) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(Sql.of(Statements.class, name));
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }
}
