package datapunk.lake.store.indexes;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.Change;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.consumer.MapConsumer;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.index.IndexRebuild;
import datapunk.lake.store.index.IndexUpdate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Recomputes the map index of one account. Its points first become pending, so queries stay complete. Blocks. */
final class MapRebuild {
    private final WriteConnections connections;
    private final boolean hint;

    /**
     * Writes through these connections.
     *
     * @param hint whether other processes are notified
     */
    MapRebuild(WriteConnections connections, boolean hint) {
        this.connections = connections;
        this.hint = hint;
    }

    /** Replaces the index with pending points, and returns the change that invalidates cached results. */
    Optional<Change> reset(Owner owner) throws SQLException {
        return connections.transaction(locked -> {
            Locks.consumer(locked, owner.shard(), MapConsumer.NAME);
            IndexRebuild.run(connections, owner.shard());
            return invalidate(locked, owner);
        });
    }

    /** Indexes the pending points. If this is interrupted, the map's consumer continues. */
    Done catchUp(Owner owner) throws SQLException {
        int rows;
        do {
            rows = connections.transaction(connection -> {
                Locks.consumer(connection, owner.shard(), MapConsumer.NAME);
                return IndexUpdate.run(connection, owner.shard());
            });
        } while (rows > 0);
        return Done.DONE;
    }

    private Optional<Change> invalidate(Connection connection, Owner owner) throws SQLException {
        return new Statements(connection, MapRebuild.class)
                .query("invalidate", owner.shard(), hint)
                .first(row -> Change.everything(owner, row.getLong(1)));
    }
}
