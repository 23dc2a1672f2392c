package datapunk.lake.store.family;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.family.FamilyApi;
import datapunk.lake.bus.store.family.FamilyApi.Family;
import datapunk.lake.bus.store.family.FamilyApi.Member;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.Position;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.live.OwnDevices;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.Objects;
import java.util.Optional;

/** Answers the calls of {@link FamilyApi}. */
public final class FamilyVerticle extends VerticleBase {
    private final Bus bus;
    private final Queries queries;
    private final Queries writes;
    private final OwnDevices devices;

    /** Reads from this pool, and writes through these connections. */
    public FamilyVerticle(Bus bus, Pool pool, Writes writes) {
        this.bus = bus;
        this.queries = new Queries(pool, FamilyVerticle.class);
        this.devices = new OwnDevices(pool);
        this.writes = new Queries(writes::run, FamilyVerticle.class);
    }

    @Override
    public Future<?> start() {
        bus.answer(FamilyApi.READ, asked -> read(asked.owner()));
        bus.answer(
                FamilyApi.SET_SHARING,
                asked -> (asked.sharing() ? join(asked) : leave(asked.owner()))
                        .andThen(_ -> bus.publish(FamilyApi.CHANGED, new FamilyApi.FamilyChanged(asked.owner())))
                        .compose(_ -> read(asked.owner())));
        return Future.succeededFuture();
    }

    private Future<Done> join(FamilyApi.SetSharing asked) {
        int shard = asked.owner().shard();
        return devices.require(asked.owner(), asked.device())
                .compose(_ -> writes.list(
                        "family_join", row -> row, shard, asked.device().orElse(null)))
                .map(Done.DONE);
    }

    private Future<Done> leave(Owner owner) {
        return writes.list("family_leave", row -> row, owner.shard()).map(Done.DONE);
    }

    private Future<Family> read(Owner owner) {
        long latest = System.currentTimeMillis() + Position.MAX_CLOCK_LEAD;
        return queries.list("family", row -> row, owner.shard(), (int) (latest / Fix.DAY), (int) (latest % Fix.DAY))
                .map(rows -> new Family(
                        !rows.isEmpty(),
                        rows.stream().findAny().map(row -> row.getString("own_device")),
                        rows.stream().map(FamilyVerticle::readMember).toList()));
    }

    private static Member readMember(Row row) {
        Optional<Position> position = Optional.ofNullable(row.getLong("time"))
                .map(time -> new Position(
                        time,
                        row.getInteger("lon") / 1e7,
                        row.getInteger("lat") / 1e7,
                        readNumber(row, "accuracy") / 1e3,
                        Double.NaN,
                        Double.NaN,
                        Double.NaN,
                        Locality.UNKNOWN));
        return new Member(
                new Owner(row.getInteger("shard_key")),
                row.getString("name"),
                Optional.ofNullable(row.getString("display_name")),
                position,
                readNumber(row, "battery"));
    }

    private static double readNumber(Row row, String column) {
        return Objects.requireNonNullElse(row.getDouble(column), Double.NaN);
    }
}
