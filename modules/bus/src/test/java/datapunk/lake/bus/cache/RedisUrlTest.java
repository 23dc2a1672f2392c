package datapunk.lake.bus.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Sentinel form of the Redis URL. */
class RedisUrlTest {
    @Test
    void eachSentinelGetsThePasswordAndTheDatabaseNumber() {
        RedisOptions options =
                new RedisUrl("rediss+sentinel://:a%40b@one,10.0.0.2:7000,[::1]/lake/2").nextClientOptions();

        assertEquals(RedisClientType.SENTINEL, options.getType());
        assertEquals("lake", options.getMasterName());
        assertEquals(
                List.of(
                        "rediss://:a%40b@one:26379/2",
                        "rediss://:a%40b@10.0.0.2:7000/2", "rediss://:a%40b@[::1]:26379/2"),
                options.getEndpoints());
        assertTrue(options.getNetClientOptions().isSsl());
    }

    @Test
    void eachClientStartsWithTheNextSentinel() {
        var url = new RedisUrl("redis+sentinel://a,b/lake");

        for (String host : List.of("a", "b", "a")) {
            assertEquals("redis://" + host + ":26379", url.nextClientOptions().getEndpoint());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ":secret@a,b",
                ":secret@a,b/",
                ":secret@a,,b/lake",
                ":secret@a:0/lake",
                ":secret@a:70000/lake",
                ":secret/lake",
                ":sec/secret@a/lake",
                ":secret@a/lake/x",
                ":secret@a/lake?ssl_ca_certs=/ca.pem",
                ":secret@a/lake?sentinel_password=secret"
            })
    void aMalformedUrlIsRefusedWithoutShowingThePassword(String rest) {
        var error = assertThrows(IllegalArgumentException.class, () -> new RedisUrl("redis+sentinel://" + rest));

        assertTrue(String.valueOf(error.getMessage()).contains("lake.redis.url"));
        assertFalse(error.toString().contains("secret"));
    }
}
