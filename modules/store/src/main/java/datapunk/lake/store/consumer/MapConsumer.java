package datapunk.lake.store.consumer;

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

    @Override
    public String name() {
        return "map";
    }

    @Override
    public boolean advance(Connection connection, int shard, ChangeBuilder shown) throws SQLException {
        return IndexUpdate.run(connection, shard) > 0;
    }

    @Override
    public boolean needsSnapshotToRestart() {
        return true;
    }

    @Override
    public void restart(Connection connection, int shard) throws SQLException {
        IndexRebuild.run(connection, shard);
    }
}
