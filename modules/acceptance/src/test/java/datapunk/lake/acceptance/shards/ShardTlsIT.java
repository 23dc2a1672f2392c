package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.app.client.ShardClient;
import datapunk.lake.testkit.SelfSigned;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shard with a private certificate, and a coordinator behind a proxy. */
class ShardTlsIT {
    @TempDir
    Path folder;

    @Test
    void aShardNeedsATrustedCertificateAndLimitsTheClientsOwnAddress() {
        SelfSigned certificate = SelfSigned.write(folder, "eu.example.org");
        String pem = certificate.certificate().toString();
        try (var lakes = new ShardedLakes(folder)) {
            LakeUnderTest eu = lakes.startStandalone(
                    "eu",
                    Map.of(
                            "LAKE_TLS_CERTIFICATE",
                            pem,
                            "LAKE_TLS_KEY",
                            certificate.key().toString(),
                            "LAKE_LIMIT_ADDRESS",
                            "1/1h"));
            var entry = new MemberLake(
                    lakes.startStandalone("trusting", Map.of("LAKE_SHARDS_CA", pem, "LAKE_PROXIES", "127.0.0.1")));
            String url = eu.url().replace("http", "https");
            JsonObject shard = JsonObject.of("name", "eu", "url", url, "key", new ShardClient(eu.client).createKey());

            assertTlsFails(lakes.administer("POST", "/api/shards", shard.encode()));
            assertTlsFails(entry.post(
                    "/api/shards",
                    shard.copy()
                            .put("url", url.replace("127.0.0.1", "localhost"))
                            .encode()));
            json(201, entry.post("/api/shards", shard.encode()));
            json(
                    200,
                    entry.send(
                            entry.lake().token(),
                            "PUT",
                            "/api/shards/strategy",
                            "{\"kind\":\"range\",\"ranges\":[{\"shard\":\"eu\",\"from\":1}]}"));
            String token = entry.join("Anna").token();
            String key = json(
                            201,
                            entry.send(token, "POST", "/api/live/devices", "{\"name\":\"Phone\",\"app\":\"other\"}"))
                    .getString("key");

            assertEquals(200, report(entry, key, "192.0.2.1").statusCode());
            assertEquals(200, report(entry, key, "192.0.2.2").statusCode());
            HttpResponse<String> limited = report(entry, key, "192.0.2.1");
            assertEquals("rate-limited", problem(429, limited));
            assertTrue(limited.headers().firstValue("Retry-After").isPresent());
        }
    }

    private static void assertTlsFails(HttpResponse<String> response) {
        assertTrue(json(503, response).getString("detail").contains("TLS failed"), response.body());
    }

    /** The client also claims a new address in the header that only shards may send. */
    private static HttpResponse<String> report(MemberLake at, String key, String address) {
        HttpRequest.Builder request = at.request(key, "GET", "/in?lat=52.5&lon=13.4&timestamp=1700000000", "")
                .header("X-Forwarded-For", address)
                .header("Lake-Shard-Client", UUID.randomUUID().toString());
        return new LakeHttp(at.lake()).send(request);
    }
}
