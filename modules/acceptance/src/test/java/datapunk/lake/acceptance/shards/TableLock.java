package datapunk.lake.acceptance.shards;

import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;

/** Holds the load of an account shortly before its end, until this is closed. */
public final class TableLock implements AutoCloseable {
    private final TestDatabase database;
    private final Connection holder;

    public TableLock(TestDatabase database) throws SQLException {
        this.database = database;
        holder = database.connect();
        holder.setAutoCommit(false);
        try (var statement = holder.createStatement()) {
            statement.execute("lock table watched_file in share mode");
        }
    }

    public void awaitLoad() {
        Await.until(
                "most tables are copied",
                () -> database.queryText("select count(*) > 0 from pg_stat_activity where datname = current_database()"
                                + " and wait_event_type = 'Lock' and query like 'delete from watched_file where%'")
                        .startsWith("t"));
    }

    @Override
    public void close() throws SQLException {
        holder.close();
    }
}
