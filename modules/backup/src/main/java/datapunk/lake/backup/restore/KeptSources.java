package datapunk.lake.backup.restore;

import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Tells a restored database that files from folders are now in the lake's store. Closing it writes the last of them. */
public final class KeptSources implements AutoCloseable {
    private static final int BATCH_ROWS = 1000;

    private final PreparedStatement statement;
    private long count;

    /** Writes to this database, in its current transaction if it has one. */
    public KeptSources(Connection connection) throws SQLException {
        statement = connection.prepareStatement(Sql.of(KeptSources.class, "keep_source"));
    }

    /** Adds a file, if it is from a folder. */
    public void add(ListedFile file) {
        if (!file.isInPlace()) {
            return;
        }
        try {
            statement.setString(1, file.key());
            statement.setInt(2, file.owner().shard());
            statement.setObject(3, file.sourceId());
            statement.addBatch();
            if (++count % BATCH_ROWS == 0) {
                statement.executeBatch();
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }

    /** How many were added. */
    long count() {
        return count;
    }

    @Override
    public void close() throws SQLException {
        try (statement) {
            statement.executeBatch();
        }
    }
}
