package datapunk.lake.store.transfer;

import datapunk.lake.pg.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs the SQL files of this package on a connection. */
record Statements(Connection connection) {
    void execute(String name, Object... values) throws SQLException {
        try (var statement = connection.prepareStatement(Sql.of(Statements.class, name))) {
            bind(statement, values).execute();
        }
    }

    /** Returns the rows of a query, with each value as text. */
    List<List<String>> query(String name, Object... values) throws SQLException {
        try (var statement = connection.prepareStatement(Sql.of(Statements.class, name));
                var rows = bind(statement, values).executeQuery()) {
            List<List<String>> found = new ArrayList<>();
            while (rows.next()) {
                List<String> row = new ArrayList<>();
                for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                    row.add(rows.getString(column));
                }
                found.add(row);
            }
            return found;
        }
    }

    /** Returns the first row of a query that always has one. */
    List<String> queryRow(String name, Object... values) throws SQLException {
        return query(name, values).getFirst();
    }

    private static PreparedStatement bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
