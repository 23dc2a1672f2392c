package datapunk.lake.acceptance.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.MapLink;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.app.run.StepPrinter;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.SelfSigned;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One lake with a certificate, a proxy and small limits, as phones and commands meet it. */
@Tag("integrity")
class AlwaysOnIT {
    @TempDir
    static Path folder;

    private static RunningLake lake;
    private static HttpClient https;

    @BeforeAll
    static void start() throws IOException, GeneralSecurityException {

        https = HttpClient.newBuilder()
                .sslContext(SelfSigned.write(folder, "lake.example").trust())
                .build();
        Files.writeString(folder.resolve("lake.properties"), """
                lake.host=0.0.0.0
                lake.port=0
                lake.tls.certificate=fullchain.pem
                lake.tls.key=privkey.pem
                lake.proxies=127.0.0.1
                lake.limit.key=2/100h
                lake.limit.wrong=1/100h
                """);
        var variables = Map.of(
                "LAKE_DATA",
                folder.toString(),
                "LAKE_DATABASE_URL",
                LakeUnderTest.newDatabase().url(),
                "LAKE_REDIS_URL",
                LakeUnderTest.NO_REDIS);
        lake = RunningLake.start(LakeConfig.read(variables), "test", new StepPrinter(_ -> {}));
    }

    @AfterAll
    static void stop() {
        https.shutdownNow();
        lake.close();
    }

    private static HttpResponse<String> post(String path, String key, String from, String body) {
        var request = HttpRequest.newBuilder(lake.process().listening().resolve(path))
                .headers("Authorization", "Bearer " + key, "X-Forwarded-For", from, "Content-Type", "application/json")
                .timeout(Await.GUARD)
                .POST(BodyPublishers.ofString(body));
        return https.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    private static String newKey(String name) {
        String device = JsonObject.of("name", name, "app", "owntracks").encode();
        return new JsonObject(post("/api/live/devices", lake.process().key(), "10.0.0.1", device)
                        .body())
                .getString("key");
    }

    private static HttpResponse<String> send(String key, String from) {
        return post("/in", key, from, "{\"_type\":\"location\",\"lat\":52.5,\"lon\":13.4,\"tst\":1700000000}");
    }

    @Test
    void commandsWorkWithoutTrustingTheCertificateAndLinksBearItsName() {
        RunningProcess found = RunningProcess.of(folder).orElseThrow();
        try (var client = new LakeClient(found.url(), found.key())) {
            String link = MapLink.ask(found, client).url();
            assertTrue(link.startsWith("https://lake.example:" + lake.port() + "/#code="), link);
        }
    }

    @Test
    void aPhoneIsToldWhatIsLeftAndWhenToComeBack() {
        String key = newKey("eager");
        HttpResponse<String> first = send(key, "10.0.0.2");
        assertTrue(first.sslSession().isPresent());
        assertEquals(Optional.of("1"), first.headers().firstValue("RateLimit-Remaining"));
        assertEquals(200, send(key, "10.0.0.2").statusCode());
        HttpResponse<String> refused = send(key, "10.0.0.3");
        assertEquals(429, refused.statusCode());
        assertEquals(50, refused.headers().firstValueAsLong("Retry-After").orElseThrow() / 3600.0, 0.1);
        assertTrue(refused.body().contains("lake.limit.key"), refused::body);
    }

    @Test
    void wrongKeysCountForTheSenderBehindTheProxyAndLockNoValidKeyOut() {
        assertEquals(401, send("lk_a-guess-of-a-stranger", "10.0.0.4").statusCode());
        assertEquals(429, send("lk_a-second-guess-of-his", "1.2.3.4, 10.0.0.4").statusCode());
        assertEquals(401, send("lk_a-typo-of-a-neighbour", "10.0.0.5").statusCode());
        assertEquals(200, send(newKey("innocent"), "10.0.0.4").statusCode());
    }
}
