package datapunk.lake.store.schema;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Prepares a database that was restored from a backup to be used in place of another one. */
public final class RestoredSchema {
    private RestoredSchema() {}

    /** Reads the list of shards that a coordinator keeps in its data folder; fault {@code shards-file-damaged}. */
    public static Optional<JsonObject> readShards(Path data) {
        Path file = data.resolve(ShardStoreApi.STATE_FILE);
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        Fault damaged = Fault.user(
                "shards-file-damaged",
                "The list of shards in " + file + " is unreadable or damaged. Delete that file to restore without it,"
                        + " and then repeat any shard add and shard remove since the backup.");
        try {
            var state = new JsonObject(Files.readString(file));
            if (state.getValue("list") instanceof JsonObject list
                    && list.getValue("version") instanceof Number
                    && list.getValue("shards") instanceof JsonArray) {
                return Optional.of(state);
            }
            throw damaged.exception();
        } catch (IOException | DecodeException _) {
            throw damaged.exception();
        }
    }

    /**
     * Gives a restored coordinator the shards that it has added since the backup. Otherwise it could not know that
     * members have moved there. Must precede {@link #adopt}.
     *
     * @param kept from {@link #readShards}
     */
    public static void keepShards(Connection connection, Optional<JsonObject> kept) throws SQLException {
        if (kept.isPresent()) {
            new Statements(connection, RestoredSchema.class)
                    .execute("restored_shards", kept.get().encode());
        }
    }

    /**
     * Gives the lake a new identity for caches, revokes access, and assigns its files to this data folder. Commits.
     *
     * @param folderIdBefore id of the data folder that was backed up
     * @param folderId id of the data folder that has the originals now
     */
    public static void adopt(Connection connection, String folderIdBefore, String folderId) throws SQLException {
        connection.setAutoCommit(false);
        try (var renewal = connection.createStatement();
                var places = connection.prepareStatement(Sql.of(RestoredSchema.class, "restored_elsewhere"))) {
            renewal.execute(Sql.of(RestoredSchema.class, "restored"));
            for (String table : AccountTable.list(AccountTable.Restore.REVOKED)) {
                renewal.execute("delete from " + table);
            }
            places.setString(1, folderId);
            places.setString(2, folderIdBefore);
            places.execute();
        }
        connection.commit();
    }
}
