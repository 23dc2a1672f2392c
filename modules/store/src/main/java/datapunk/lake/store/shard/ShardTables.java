package datapunk.lake.store.shard;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.DirectoryEntry;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.schema.Schema;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.Optional;

/** Answers the calls of {@link ShardStoreApi}. */
public final class ShardTables {
    private static final Fault TAKEN =
            Fault.user("name-taken", "The shard already has an account with that name or number. Choose another name.");

    private final ShardStatements sql;

    /** The tables in this database. */
    public ShardTables(Pool pool, Writes writes) {
        this.sql = new ShardStatements(pool, writes);
    }

    /** Answers the calls until the calling verticle ends. */
    public void answer(Bus bus) {
        bus.answer(
                ShardStoreApi.READ,
                asked -> sql.readRow("state_read", Tuple.of(asked.knownRevision()))
                        .map(row ->
                                new ShardStoreApi.StoredState(row.getLong(0), Optional.ofNullable(row.getString(1)))));
        bus.answer(
                ShardStoreApi.WRITE,
                asked -> sql.writeRow(
                        "state_write",
                        Tuple.of(asked.revision(), asked.document(), asked.sharded(), asked.joining()),
                        ShardStoreApi.CONFLICT));
        bus.answer(ShardStoreApi.RESERVE, this::reserve);
        bus.answer(ShardStoreApi.ENTRIES, this::readEntries);
        bus.answer(ShardStoreApi.UPDATE, this::updateEntries);
        bus.answer(
                ShardStoreApi.RELOCATE,
                asked -> sql.write("entry_relocate", Tuple.of(asked.account(), asked.from(), asked.to()))
                        .map(Done.DONE));
        new ResidenceTable(sql, bus).answer();
        new MoveTable(sql).answer(bus);
        bus.answer(
                ShardStoreApi.CREATE_MEMBER,
                asked -> sql.writeRow("member_create", Tuple.of(asked.owner().shard(), asked.name()), TAKEN));
        bus.answer(
                ShardStoreApi.FACTS,
                _ -> sql.readRow("facts", Tuple.tuple())
                        .map(row -> new ShardStoreApi.Facts(
                                Schema.MIGRATIONS.size(), row.getInteger(0), row.getInteger(1), row.getLong(2))));
        bus.answer(
                ShardStoreApi.KNOWS,
                asked -> sql.readRow("knows", Tuple.of(asked.hash(), asked.member()))
                        .map(row -> new ShardStoreApi.Known(row.getBoolean(0), row.getBoolean(1))));
    }

    private Future<Done> reserve(ShardStoreApi.Reserve asked) {
        DirectoryEntry entry = asked.entry();
        Tuple values = Tuple.of(asked.revision(), entry.account(), entry.name(), entry.shard())
                .addString(entry.home().orElse(null));
        return sql.writeRow("entry_reserve", values, ShardStoreApi.CONFLICT);
    }

    private Future<ShardStoreApi.Entries> readEntries(ShardStoreApi.ReadEntries asked) {
        Tuple values = Tuple.tuple()
                .addInteger(asked.account().orElse(null))
                .addString(asked.name().orElse(null));
        return sql.read("entries", values)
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
        return sql.write("entries_update", values).map(Done.DONE);
    }
}
