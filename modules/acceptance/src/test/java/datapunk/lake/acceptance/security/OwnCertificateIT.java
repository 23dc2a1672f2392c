package datapunk.lake.acceptance.security;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.StepPrinter;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.SelfSigned;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lake with nothing but {@code lake.host=0.0.0.0}, reached at an address of this machine other than loopback. */
@Tag("integrity")
class OwnCertificateIT {
    @TempDir
    static Path folder;

    private static RunningLake lake;
    private static LakeProgram program;
    private static HttpClient client;
    private static String authority;
    private static String token;

    @BeforeAll
    static void start() throws IOException, GeneralSecurityException {
        String database = LakeUnderTest.newDatabase().url();
        var variables = Map.of(
                "LAKE_DATA",
                folder.toString(),
                "LAKE_DATABASE_URL",
                database,
                "LAKE_REDIS_URL",
                LakeUnderTest.NO_REDIS,
                "LAKE_HOST",
                "0.0.0.0",
                "LAKE_PORT",
                "0");
        lake = RunningLake.start(LakeConfig.read(variables), "test", new StepPrinter(_ -> {}));
        program = new LakeProgram(folder, database);
        token = lake.token().orElseThrow();
        client = HttpClient.newBuilder()
                .sslContext(
                        new SelfSigned(folder.resolve("tls/certificate.pem"), folder.resolve("tls/key.pem")).trust())
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        authority = NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                        .findFirst()
                        .orElseThrow()
                        .getHostAddress()
                + ":" + lake.port();
    }

    @AfterAll
    static void stop() {
        client.shutdownNow();
        lake.close();
    }

    /** A POST if there is a body, in which apostrophes stand for quotation marks. */
    private static HttpResponse<String> send(
            String scheme, String path, String secret, String body, String... headers) {
        var request = HttpRequest.newBuilder(URI.create(scheme + "://" + authority + path))
                .header("Content-Type", "application/json")
                .timeout(Await.GUARD);
        if (!secret.isEmpty()) {
            request.header("Authorization", "Bearer " + secret);
        }
        if (!body.isEmpty()) {
            request.POST(BodyPublishers.ofString(body.replace('\'', '"')));
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    @Test
    void theLinkUsesHttpsAndNamesTheFingerprintThatOpenSslSees() {
        String said = program.run("link").out();
        String fingerprint = Shell.run(List.of(
                        "openssl", "x509", "-noout", "-fingerprint", "-sha256", "-in", folder + "/tls/certificate.pem"))
                .output();

        assertTrue(said.contains("Your map: https://"), said);
        assertTrue(said.contains(fingerprint.strip().replaceFirst(".*=", "")), said);
        assertTrue(json(201, send("https", "/api/shares", token, "{'live':true}"))
                .getString("url")
                .startsWith("https://"));
    }

    @Test
    void plainHttpTakesNoCredentialButThatOfADevice() {
        HttpResponse<String> page = send("http", "/share?a=%20b", "", "");
        assertEquals(307, page.statusCode());
        assertEquals(
                "https://" + authority + "/share?a=%20b",
                page.headers().firstValue("Location").orElseThrow());
        for (HttpResponse<String> refused : List.of(
                send("http", "/api/summary", token, ""),
                send("http", "/api/summary", token, "", "X-Forwarded-Proto", "https"),
                send("http", "/api/session", "", "{'token':'" + token + "'}"),
                send("http", "/api/session/password", "", "{'name':'owner','password':'correct horse'}"),
                send("http", "/api/observations", token, "[]"))) {
            assertEquals("https-needed", problem(403, refused));
        }
        assertEquals(200, send("http", "/health/live", "", "").statusCode());
    }

    @Test
    void scriptsOnThisMachineKeepPlainHttp() {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + lake.port() + "/api/summary"))
                .header("Authorization", "Bearer " + token);
        assertEquals(
                200,
                client.sendAsync(request.build(), BodyHandlers.ofString())
                        .join()
                        .statusCode());
    }

    @Test
    void aPhoneSendsOverPlainHttpButLearnsOfFriendsOnlyOverHttps() {
        JsonObject phone = addFriend("phone");
        String point = "{'_type':'location','lat':52.5,'lon':13.4,'tst':"
                + Instant.now().getEpochSecond() + "}";
        assertEquals(
                200,
                send("http", "/in", addFriend("tablet").getString("key"), point).statusCode());

        Await.until(
                "the tablet is a friend",
                () -> send("https", "/in", phone.getString("key"), point).body().contains("52.5"));
        assertEquals("[]", send("http", "/in", phone.getString("key"), point).body());
        assertTrue(phone.getJsonObject("setup").getString("url").startsWith("http://"));
    }

    private static JsonObject addFriend(String name) {
        return json(
                201,
                send("https", "/api/live/devices", token, "{'name':'" + name + "','app':'owntracks','friends':true}"));
    }
}
