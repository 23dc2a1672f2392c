package datapunk.lake.store.shard;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.Residence.Fence;
import datapunk.lake.bus.store.shard.ResidenceApi;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;

/** Reads and changes the residences in the table {@code account}. */
final class ResidenceTable {
    private final ShardStatements sql;
    private final Bus bus;

    ResidenceTable(ShardStatements sql, Bus bus) {
        this.sql = sql;
        this.bus = bus;
    }

    void answer() {
        bus.answer(ResidenceApi.READ, this::read);
        bus.answer(ResidenceApi.CHANGE, this::change);
        bus.answer(ResidenceApi.RECEIVE, this::receive);
    }

    private Future<ResidenceApi.Residences> read(ResidenceApi.ReadResidences asked) {
        Tuple values = Tuple.of(asked.selection().name())
                .addArrayOfInteger(asked.accounts().toArray(Integer[]::new));
        return sql.read("residences", values)
                .map(rows -> new ResidenceApi.Residences(
                        rows.stream().map(ResidenceTable::toResidence).toList()));
    }

    private static Residence toResidence(Row row) {
        return new Residence(
                row.getInteger("shard_key"),
                row.getLong("created"),
                Fence.parse(row.getString("fence")),
                row.getLong("epoch"),
                row.getLong("move_epoch"),
                row.getString("move_shard"),
                row.getBoolean("deleted"),
                row.getBoolean("purged"));
    }

    private Future<Done> change(ResidenceApi.ChangeResidence asked) {
        Residence from = asked.from();
        Residence to = asked.to();
        Tuple values = Tuple.of(from.account(), from.fence().code(), from.epoch(), from.moveEpoch())
                .addString(to.fence().code())
                .addLong(to.epoch())
                .addLong(to.moveEpoch())
                .addString(to.moveShard());
        return sql.write("residence_change", values).map(rows -> {
            Row changed = rows.stream().findFirst().orElseThrow(ResidenceApi.CHANGED::exception);
            bus.publish(AccountApi.CHANGED, new StoreApi.Account(new Owner(from.account()), changed.getString("name")));
            return Done.DONE;
        });
    }

    private Future<Done> receive(ResidenceApi.Receive asked) {
        Tuple values = Tuple.of(asked.owner().shard(), asked.name(), asked.created(), asked.epoch());
        return sql.write("residence_receive", values).map(rows -> {
            Row result = rows.iterator().next();
            if (result.getBoolean("name_taken")) {
                throw Fault.user("name-taken", "The target already has another account named " + asked.name() + ".")
                        .exception();
            }
            if (!result.getBoolean("received")) {
                throw ResidenceApi.CHANGED.exception();
            }
            return Done.DONE;
        });
    }
}
