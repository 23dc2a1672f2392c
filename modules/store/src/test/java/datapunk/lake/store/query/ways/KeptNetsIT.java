package datapunk.lake.store.query.ways;

import static datapunk.lake.store.query.ways.MadeUpLife.X;
import static datapunk.lake.store.query.ways.MadeUpLife.Y;
import static datapunk.lake.store.query.ways.MadeUpLife.ZOOM;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.model.Owner;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.schema.MigratedDatabase;
import datapunk.lake.store.ways.Traffic;
import datapunk.lake.testkit.TimeLimits;
import datapunk.lake.timeline.move.TravelMode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Routes that are deleted permanently do not stay in the memory of a running store. */
@Tag("integrity")
class KeptNetsIT {
    private static final int GUARD_SECONDS = TimeLimits.scale(120);

    private final MadeUpLife life = new MadeUpLife();
    private final Vertx vertx = Vertx.vertx();
    private final Bus bus = Bus.of(vertx);
    private final StoreModule store = new StoreModule(
            vertx, bus, new StoreConfig(MigratedDatabase.copy().url(), 2, false, StoreConfig.LocalFiles.NONE));

    @BeforeEach
    void start() throws Exception {
        for (int i = 0; i < 600; i++) {
            life.go(TravelMode.CYCLE, 150, 30, 10, -300, 500, 1800, 500);
        }
        bus.answer(MonitorApi.REPORT, _ -> Future.succeededFuture(Done.DONE));
        store.start().await(GUARD_SECONDS, TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() throws Exception {
        store.stop().await(GUARD_SECONDS, TimeUnit.SECONDS);
        vertx.close().await(GUARD_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void aPermanentDeletionDropsThem() {
        Net kept = useNet();
        assertSame(kept, useNet());

        bus.publish(StoreApi.CHANGED, Change.everything(new Owner(1), 1).withErased(true));

        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(GUARD_SECONDS);
        while (useNet().equals(kept)) {
            assertTrue(System.nanoTime() - end < 0, "the net is still kept");
        }
    }

    @Test
    void purgingAnAccountDropsThem() throws Exception {
        bus.ask(AccountApi.ADD, new AccountApi.AddMember("owner")).await(GUARD_SECONDS, TimeUnit.SECONDS);
        Owner member = bus.ask(AccountApi.ADD, new AccountApi.AddMember("anna"))
                .await(GUARD_SECONDS, TimeUnit.SECONDS)
                .owner();
        bus.ask(AccountApi.DELETE, new AccountApi.DeleteMember(member)).await(GUARD_SECONDS, TimeUnit.SECONDS);
        Net kept = useNet();

        bus.ask(PurgeApi.PURGE, new PurgeApi.ForAccount(member)).await(GUARD_SECONDS, TimeUnit.SECONDS);

        assertNotSame(kept, useNet());
    }

    private Net useNet() {
        NetCache.Loan loan = life.borrow(WaysTile.NETS, Traffic.STREET, ZOOM, X, Y);
        Net net = loan.findOrBuildNet();
        loan.giveBack();
        return net;
    }
}
