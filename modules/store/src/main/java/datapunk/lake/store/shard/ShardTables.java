package datapunk.lake.store.shard;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.DirectoryEntry;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.schema.Schema;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.Optional;

/** Answers the calls of {@link ShardStoreApi}. */
public final class ShardTables {
    private static final Fault TAKEN =
            Fault.user("name-taken", "The shard already has an account with that name or number. Choose another name.");

    private final Pool pool;
    private final Writes writes;

    /** The tables in this database. */
    public ShardTables(Pool pool, Writes writes) {
        this.pool = pool;
        this.writes = writes;
    }

    /** Answers the calls until the calling verticle ends. */
    public void answer(Bus bus) {
        bus.answer(
                ShardStoreApi.READ,
                asked -> readRow("state_read", Tuple.of(asked.knownRevision()))
                        .map(row ->
                                new ShardStoreApi.StoredState(row.getLong(0), Optional.ofNullable(row.getString(1)))));
        bus.answer(
                ShardStoreApi.WRITE,
                asked -> writeRow(
                        "state_write",
                        Tuple.of(asked.revision(), asked.document(), asked.sharded(), asked.joining()),
                        ShardStoreApi.CONFLICT));
        bus.answer(ShardStoreApi.RESERVE, this::reserve);
        bus.answer(ShardStoreApi.ENTRIES, this::readEntries);
        bus.answer(ShardStoreApi.UPDATE, this::updateEntries);
        bus.answer(
                ShardStoreApi.CREATE_MEMBER,
                asked -> writeRow("member_create", Tuple.of(asked.owner().shard(), asked.name()), TAKEN));
        bus.answer(
                ShardStoreApi.FACTS,
                _ -> readRow("facts", Tuple.tuple())
                        .map(row -> new ShardStoreApi.Facts(
                                Schema.MIGRATIONS.size(), row.getInteger(0), row.getInteger(1), row.getLong(2))));
        bus.answer(
                ShardStoreApi.KNOWS,
                asked -> readRow("knows", Tuple.of(asked.hash(), asked.member()))
                        .map(row -> new ShardStoreApi.Known(row.getBoolean(0))));
    }

    private Future<Done> reserve(ShardStoreApi.Reserve asked) {
        DirectoryEntry entry = asked.entry();
        Tuple values = Tuple.of(asked.revision(), entry.account(), entry.name(), entry.shard())
                .addString(entry.home().orElse(null));
        return writeRow("entry_reserve", values, ShardStoreApi.CONFLICT);
    }

    private Future<ShardStoreApi.Entries> readEntries(ShardStoreApi.ReadEntries asked) {
        Tuple values = Tuple.tuple()
                .addInteger(asked.account().orElse(null))
                .addString(asked.name().orElse(null));
        return read("entries", values)
                .map(rows -> new ShardStoreApi.Entries(
                        rows.stream().map(ShardTables::toEntry).toList()));
    }

    private static DirectoryEntry toEntry(Row row) {
        return new DirectoryEntry(
                row.getInteger("account"),
                row.getString("name"),
                row.getString("shard"),
                Optional.ofNullable(row.getString("home")),
                row.getBoolean("pending"),
                row.getOffsetDateTime("created").toInstant());
    }

    private Future<Done> updateEntries(ShardStoreApi.UpdateEntries asked) {
        Tuple values = Tuple.of(asked.shard())
                .addArrayOfInteger(asked.found().keySet().toArray(Integer[]::new))
                .addArrayOfString(asked.found().values().toArray(String[]::new))
                .addArrayOfInteger(asked.confirmed().toArray(Integer[]::new))
                .addArrayOfInteger(asked.removed().toArray(Integer[]::new));
        return write("entries_update", values).map(Done.DONE);
    }

    private Future<Done> writeRow(String name, Tuple values, Fault ifNone) {
        return write(name, values)
                .compose(rows ->
                        rows.size() == 0 ? Future.failedFuture(ifNone.exception()) : Future.succeededFuture(Done.DONE));
    }

    private Future<RowSet<Row>> write(String name, Tuple values) {
        return writes.run(Sql.of(ShardTables.class, name), values)
                .recover(error -> Future.failedFuture(SqlFaults.of(error)));
    }

    private Future<Row> readRow(String name, Tuple values) {
        return read(name, values).map(rows -> rows.iterator().next());
    }

    private Future<RowSet<Row>> read(String name, Tuple values) {
        return pool.preparedQuery(Sql.of(ShardTables.class, name))
                .execute(values)
                .recover(error -> Future.failedFuture(SqlFaults.of(error)));
    }
}
