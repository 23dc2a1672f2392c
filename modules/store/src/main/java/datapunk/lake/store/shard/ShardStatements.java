package datapunk.lake.store.shard;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.List;

/** Runs the SQL files of this package. Failures are faults. */
record ShardStatements(Pool pool, Writes writes) {
    Future<Done> writeRow(String name, Tuple values, Fault ifNone) {
        return write(name, values)
                .compose(rows ->
                        rows.size() == 0 ? Future.failedFuture(ifNone.exception()) : Future.succeededFuture(Done.DONE));
    }

    Future<List<Row>> write(String name, Tuple values) {
        return new Queries(writes::run, ShardStatements.class).rows(name, values);
    }

    Future<Row> readRow(String name, Tuple values) {
        return read(name, values).map(rows -> rows.iterator().next());
    }

    Future<List<Row>> read(String name, Tuple values) {
        return new Queries(pool, ShardStatements.class).rows(name, values);
    }
}
