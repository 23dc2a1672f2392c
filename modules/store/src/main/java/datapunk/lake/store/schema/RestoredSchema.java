package datapunk.lake.store.schema;

import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.pg.Sql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/** Prepares a database that was restored from a backup to be used in place of another one. */
public final class RestoredSchema {
    private RestoredSchema() {}

    /**
     * Gives a restored coordinator the shards that it has added since the backup, if its data folder still has their
     * list. Otherwise it could not know that members have moved there. Must precede {@link #adopt}.
     */
    public static void keepShards(Connection connection, Path data) throws SQLException {
        Path file = data.resolve(ShardStoreApi.STATE_FILE);
        if (Files.exists(file)) {
            try (var statement = connection.prepareStatement(Sql.of(RestoredSchema.class, "restored_shards"))) {
                statement.setString(1, Files.readString(file));
                statement.execute();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /**
     * Gives the lake a new identity for caches, ends all sessions, and lets imports find their uploaded originals. Commits.
     *
     * @param folderIdBefore id of the data folder that was backed up
     * @param folderId id of the data folder that has the originals now
     */
    public static void adopt(Connection connection, String folderIdBefore, String folderId) throws SQLException {
        connection.setAutoCommit(false);
        try (var renewal = connection.createStatement();
                var places = connection.prepareStatement(Sql.of(RestoredSchema.class, "restored_elsewhere"))) {
            renewal.execute(Sql.of(RestoredSchema.class, "restored"));
            places.setString(1, folderId);
            places.setString(2, folderIdBefore);
            places.execute();
        }
        connection.commit();
    }
}
