package datapunk.lake.store.consumer;

import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.index.IndexRebuild;
import datapunk.lake.store.index.IndexUpdate;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The index of the map: cells and pyramid. Its mark is the table {@code pending}, from which it takes what it has counted;
 * answers add the rest.
 */
public final class MapConsumer implements ChangeConsumer {
    /** The name of this consumer and of its lock. */
    public static final String NAME = "map";

    private final WriteConnections connections;

    /** A consumer that restarts in the database of these connections. */
    public MapConsumer(WriteConnections connections) {
        this.connections = connections;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean advance(Connection connection, int shard, ChangeBuilder shown) throws SQLException {
        return IndexUpdate.run(connection, shard) > 0;
    }

    @Override
    public void restart(Connection connection, int shard) throws SQLException {
        IndexRebuild.run(connections, shard);
    }
}
