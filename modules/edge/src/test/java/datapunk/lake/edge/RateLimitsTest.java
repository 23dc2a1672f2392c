package datapunk.lake.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.edge.EdgeConfig.Limits;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import io.github.bucket4j.TimeMeter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class RateLimitsTest {
    static final String HOME = "203.0.113.9";
    static final Device PHONE = device("phone");
    private static final Vertx VERTX = Vertx.vertx();

    private final AtomicInteger searches = new AtomicInteger();
    private volatile long nanos;

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    private static Device device(String id) {
        return new Device(
                new Owner(1),
                id,
                Optional.empty(),
                new Device.Profile(id, true, false, false, MessageSettings.of(App.OWNTRACKS)));
    }

    private RateLimits limits(String key, String address, String wrong) {
        return new RateLimits(VERTX, Limits.parse(key, address, wrong), new TimeMeter() {
            @Override
            public long currentTimeNanos() {
                return nanos;
            }

            @Override
            public boolean isWallClockBased() {
                return false;
            }
        });
    }

    static long granted(RateLimits limits, String address, Device device, int requests) {
        return IntStream.range(0, requests)
                .filter(_ -> limits.take(address, device).orElseThrow().granted())
                .count();
    }

    @Test
    void lookupsOnOtherServersWaitInLineAndAreRefusedWhenItIsLong() {
        RateLimits limits = limits("off", "off", "30/1m");
        List<Future<Integer>> lookups = IntStream.range(0, 100)
                .mapToObj(number -> limits.pace(HOME, () -> Future.succeededFuture(number)))
                .toList();
        assertEquals(20, lookups.stream().limit(20).filter(Future::succeeded).count());
        assertEquals(20, lookups.stream().skip(80).filter(Future::failed).count());
        assertEquals(20, lookups.get(20).await());
        assertEquals(
                7, limits.pace("203.0.113.10", () -> Future.succeededFuture(7)).result());
    }

    private Future<Device> show(RateLimits limits, String address, String key) {
        return limits.identify(address, key, () -> {
            searches.incrementAndGet();
            return key.endsWith("good")
                    ? Future.succeededFuture(PHONE)
                    : Future.failedFuture(Fault.user(DeviceApi.KEY_UNKNOWN, "No device has it.")
                            .exception());
        });
    }

    @Test
    void aRefusalSaysWhenTheNextRequestIsGranted() {
        RateLimits limits = limits("3/m", "off", "off");
        assertEquals(3, granted(limits, HOME, PHONE, 10));
        assertEquals(20, limits.take("10.0.0.1", PHONE).orElseThrow().resetSeconds());
        nanos += Duration.ofSeconds(20).toNanos();
        assertEquals(1, granted(limits, HOME, PHONE, 10));
        assertTrue(limits.buckets()
                .getFirst()
                .metrics()
                .contains(Metric.of("lake_limit_refused_total", 17, "limit", "key")));
    }

    @Test
    void aNoisyDeviceLeavesItsNeighboursTheirShareOfAnAddress() {
        RateLimits limits = limits("3/m", "5/m", "off");
        assertEquals(3, granted(limits, "2001:db8::1", PHONE, 100));
        assertEquals(2, granted(limits, "2001:db8::2", device("car"), 100));
        assertEquals(3, granted(limits, "2001:db8:0:1::1", device("bike"), 100));
    }

    @Test
    void theDefaultsLetTwoPhonesSendAWeekOfSecondsInNoTime() {
        RateLimits limits = limits(Limits.KEY, Limits.ADDRESS, Limits.WRONG);
        int week = 7 * 86_400;
        assertEquals(week, granted(limits, HOME, PHONE, week));
        assertEquals(week, granted(limits, HOME, device("other"), week));
    }

    @Test
    void aNewValidKeyGetsInFromAnAddressThatGuesses() {
        RateLimits limits = limits("off", "off", "1/m");
        assertInstanceOf(FaultException.class, show(limits, HOME, "bad").cause());
        for (int i = 0; i < 20; i++) {
            assertInstanceOf(LimitException.class, show(limits, HOME, "bad" + i).cause());
        }
        assertEquals(PHONE, show(limits, HOME, "good").await());
        assertInstanceOf(FaultException.class, show(limits, "10.0.0.1", "bad").cause());
    }

    @Test
    void aFloodOfGuessesNeitherReachesTheStoreNorHoldsUpKeysThatHaveWorked() {
        RateLimits limits = limits("off", "off", "1/m");
        show(limits, HOME, "chosen-here-good");
        show(limits, "10.0.0.1", "lk_good");
        show(limits, "10.0.0.1", "chosen-elsewhere-good");
        IntStream.range(0, 2_000).forEach(i -> show(limits, HOME, "bad" + i));
        assertTrue(searches.get() < 100, searches::toString);
        assertTrue(show(limits, HOME, "chosen-here-good").succeeded());
        assertTrue(show(limits, HOME, "lk_good").succeeded());
        assertInstanceOf(
                LimitException.class,
                show(limits, HOME, "chosen-elsewhere-good").cause());
    }

    @Test
    void aDatabaseThatIsAwayMakesNoKeyWrong() {
        RateLimits limits = limits("off", "off", "1/m");
        var away = Fault.outside("database-away", "Try again.").exception();
        for (int i = 0; i < 3; i++) {
            assertEquals(
                    away,
                    limits.identify(HOME, "good", () -> Future.failedFuture(away))
                            .cause());
        }
    }

    @Test
    void endlessAddressesTakeBoundedMemory() {
        RateLimits limits = limits("off", "1/h", "off");
        IntStream.range(0, 3 * Buckets.MAX_SENDERS).forEach(i -> limits.take("10.0." + i / 256 + "." + i % 256, PHONE));
        assertEquals(Buckets.MAX_SENDERS, limits.buckets().getFirst().active().size());
    }
}
