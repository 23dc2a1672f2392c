package datapunk.lake.cache.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.CacheApi.ConfigureRegion;
import datapunk.lake.bus.cache.CacheApi.ExplainAnswer;
import datapunk.lake.bus.cache.CacheApi.ReadCacheStatus;
import datapunk.lake.bus.cache.CacheApi.SwitchWarmer;
import datapunk.lake.bus.cache.WarmerStatus;
import datapunk.lake.bus.store.Question;
import datapunk.lake.cache.memory.MemoryTier;
import datapunk.lake.model.Owner;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The calls of {@link CacheAdmin} on a real bus. */
class CacheAdminVerticleTest {
    private final Vertx vertx = Vertx.vertx();
    private final Bus bus = Bus.of(vertx);
    private final FakeNode node = new FakeNode();

    private static <T> T await(Future<T> future) {
        try {
            return future.await(TimeLimits.scale(120), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("no answer in time", e);
        }
    }

    @BeforeEach
    void open() {
        var memory = new MemoryTier(CacheSettings.defaults(), InstantSource.system());
        new CacheAdmin(memory, List.of(), node, InstantSource.system()).serveOn(bus);
    }

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @Test
    void everyCallIsAnswered() {
        assertEquals(
                2,
                await(bus.ask(CacheApi.STATUS, new ReadCacheStatus())).regions().size());
        assertEquals(
                "queries",
                await(bus.ask(CacheApi.EXPLAIN, new ExplainAnswer(new Question.Summary(new Owner(1)))))
                        .region());
        assertEquals(
                WarmerStatus.State.OFF,
                await(bus.ask(CacheApi.SWITCH_WARMER, new SwitchWarmer(false))).state());
        assertFalse(node.on);
        assertTrue(
                await(bus.ask(CacheApi.SWITCH_WARMER, new SwitchWarmer(true))).state() == WarmerStatus.State.ON);
        assertEquals(
                "arc",
                await(bus.ask(CacheApi.CONFIGURE, policy("arc"))).settings().policy());
        var refused = assertThrows(FaultException.class, () -> await(bus.ask(CacheApi.CONFIGURE, policy("belady"))));
        assertEquals("region-setting-wrong", refused.fault().code());
    }

    private static ConfigureRegion policy(String name) {
        return new ConfigureRegion(
                "tiles",
                Optional.of(name),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Seen.NOTHING);
    }
}
