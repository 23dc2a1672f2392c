package datapunk.lake.store.shard;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;

/** Runs the SQL files of this package. Failures are faults. */
record ShardStatements(Pool pool, Writes writes) {
    Future<Done> writeRow(String name, Tuple values, Fault ifNone) {
        return write(name, values)
                .compose(rows ->
                        rows.size() == 0 ? Future.failedFuture(ifNone.exception()) : Future.succeededFuture(Done.DONE));
    }

    Future<RowSet<Row>> write(String name, Tuple values) {
        return writes.run(Sql.of(ShardStatements.class, name), values)
                .recover(error -> Future.failedFuture(SqlFaults.of(error)));
    }

    Future<Row> readRow(String name, Tuple values) {
        return read(name, values).map(rows -> rows.iterator().next());
    }

    Future<RowSet<Row>> read(String name, Tuple values) {
        return pool.preparedQuery(Sql.of(ShardStatements.class, name))
                .execute(values)
                .recover(error -> Future.failedFuture(SqlFaults.of(error)));
    }
}
