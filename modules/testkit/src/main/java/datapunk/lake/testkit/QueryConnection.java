package datapunk.lake.testkit;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Keeps the connection of the last query open for the next, because tests poll and connecting costs more than a query. */
record QueryConnection(TestDatabase database, Connection connection) {
    private static final AtomicReference<@Nullable QueryConnection> IDLE = new AtomicReference<>();

    static String queryText(TestDatabase database, String sql) throws SQLException {
        QueryConnection borrowed = borrow(database);
        try (var statement = borrowed.connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            rows.next();
            return String.valueOf(rows.getString(1));
        } finally {
            // Tests stop and restore their own servers, and a template must have no sessions.
            close(Databases.isCopy(database) ? IDLE.getAndSet(borrowed) : borrowed);
        }
    }

    private static QueryConnection borrow(TestDatabase database) throws SQLException {
        QueryConnection idle = IDLE.getAndSet(null);
        if (idle != null && idle.database.equals(database) && idle.connection.isValid(1)) {
            return idle;
        }
        close(idle);
        // Planning a query that is polled takes longer than running it. In binary, some values would read differently.
        var properties = new Properties();
        properties.setProperty("preferQueryMode", "extendedCacheEverything");
        properties.setProperty("binaryTransfer", "false");
        return new QueryConnection(database, database.connect(properties));
    }

    private static void close(@Nullable QueryConnection unused) throws SQLException {
        if (unused != null) {
            unused.connection.close();
        }
    }
}
