package datapunk.lake.store.live;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import java.util.Optional;

/** Checks that a device whose position is to be shared is the user's own. */
public final class OwnDevices {
    private static final Fault UNKNOWN =
            Fault.missing("device-unknown", "Device not found. Check the ID in the device list.");
    private static final Fault NOT_OWN =
            Fault.user("device-not-own", "This device is someone else's. Choose one of your own.");

    private final Queries queries;

    /** The devices in this database. */
    public OwnDevices(Pool pool) {
        this.queries = new Queries(pool, OwnDevices.class);
    }

    /** Succeeds if no device is named; faults {@code device-unknown}, {@code device-not-own}. */
    public Future<Done> require(Owner owner, Optional<String> device) {
        if (device.isEmpty()) {
            return Future.succeededFuture(Done.DONE);
        }
        return queries.list("device_own", row -> row.getBoolean(0), owner.shard(), device.get())
                .map(own -> {
                    if (!own.stream().findAny().orElseThrow(UNKNOWN::exception)) {
                        throw NOT_OWN.exception();
                    }
                    return Done.DONE;
                });
    }
}
