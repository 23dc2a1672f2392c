package datapunk.lake.web.auth;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.idle.PollTimer;
import io.vertx.core.Vertx;
import java.util.logging.Logger;

/**
 * Whether requests need no token. An open lake has no members when it starts, but a process that is not open can add
 * a member or a shard later; this process then requires sign-in too. For one event loop.
 */
public final class OpenAccess {
    private static final Logger LOG = Logger.getLogger(OpenAccess.class.getName());
    private static final long CHECK_MILLIS = 3_000;

    private boolean open;

    private OpenAccess(boolean open) {
        this.open = open;
    }

    /** Starts as configured, and checks for members until the calling verticle ends. */
    public static OpenAccess watch(Vertx vertx, Bus bus, boolean configured) {
        var access = new OpenAccess(configured);
        if (configured) {
            PollTimer.start(vertx, bus, CHECK_MILLIS, () -> access.check(bus));
            bus.subscribe(ShardsApi.CHANGED, peers -> access.open &= !peers.isSharded());
        }
        return access;
    }

    /** Whether requests need no token at present. */
    public boolean isOpen() {
        return open;
    }

    private void check(Bus bus) {
        if (open) {
            bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts()).onSuccess(all -> {
                if (open && all.accounts().size() > 1) {
                    open = false;
                    LOG.warning("event=open-access-ended detail=\"The lake has members now, so sign-in is required.\"");
                }
            });
        }
    }
}
