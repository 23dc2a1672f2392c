package datapunk.lake.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.edge.EdgeConfig.Limits;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.testkit.SentinelRedis;
import io.github.bucket4j.TimeMeter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedisBucketsIT {
    @TempDir
    Path home;

    private final Vertx vertx = Vertx.vertx();
    private final UUID lake = UUID.randomUUID();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    private final class Limiter {
        final RateLimits limits =
                new RateLimits(vertx, Limits.parse("10/100h", "off", "off"), TimeMeter.SYSTEM_NANOTIME);
        final RedisBuckets buckets;

        Limiter(PrivateRedis redis, UUID id) {
            this(redis.url(), id);
        }

        Limiter(String url, UUID id) {
            buckets = new RedisBuckets(vertx, url, limits, () -> Future.succeededFuture(id));
        }

        long askAndShare(int requests) {
            long granted = RateLimitsTest.granted(limits, RateLimitsTest.HOME, RateLimitsTest.PHONE, requests);
            buckets.share().otherwiseEmpty().await();
            return granted;
        }
    }

    private PrivateRedis redis() {
        Optional<PrivateRedis> redis = PrivateRedis.start(home, ServerSettings.forTests());
        assumeTrue(redis.isPresent(), "no redis-server is installed");
        return redis.orElseThrow();
    }

    @Test
    void processesOfOneLakeShareALimitAndAnotherLakeHasItsOwn() {
        try (PrivateRedis redis = redis()) {
            assertEquals(6, new Limiter(redis, lake).askAndShare(6));
            var second = new Limiter(redis, lake);
            assertEquals(4, second.askAndShare(1) + second.askAndShare(100));
            var stranger = new Limiter(redis, UUID.randomUUID());
            assertEquals(10, stranger.askAndShare(1) + stranger.askAndShare(100));
        }
    }

    @Test
    void aLimitIsSharedThroughSentinel() throws IOException {
        try (var redis = new SentinelRedis(home)) {
            assertEquals(6, new Limiter(redis.url(), lake).askAndShare(6));
            var second = new Limiter(redis.url(), lake);
            assertEquals(4, second.askAndShare(1) + second.askAndShare(100));
        }
    }

    @Test
    void withoutRedisEachCountsAloneUntilItIsBack() {
        Limiter first;
        Limiter second;
        try (PrivateRedis redis = redis()) {
            first = new Limiter(redis, lake);
            second = new Limiter(redis, lake);
            first.askAndShare(1);
            second.askAndShare(1);
        }
        assertEquals(9, first.askAndShare(100));
        assertEquals(1, second.askAndShare(1));
        assertTrue(second.buckets.isAway());
        try (PrivateRedis redis = redis()) {
            new Limiter(redis, lake).askAndShare(8);
            assertEquals(2, second.askAndShare(1) + second.askAndShare(100));
            assertFalse(second.buckets.isAway());
        }
    }
}
