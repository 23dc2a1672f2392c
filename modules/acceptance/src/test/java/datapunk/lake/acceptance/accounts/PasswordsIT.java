package datapunk.lake.acceptance.accounts;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.MemberLake.Member;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Setting a password and signing in with it. The tests are their own trusted proxy, to come from many addresses. */
@Tag("integrity")
class PasswordsIT {
    private static final String PASSWORD = "correct horse Grüße 🐎";
    private static final String OTHER = "another long password";

    @TempDir
    static Path data;

    private static LakeUnderTest lake;
    private static MemberLake api;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.withSettings(
                LakeUnderTest.newDatabase(),
                data,
                Map.of("LAKE_PROXIES", "127.0.0.1", "LAKE_LIMIT_PASSWORD_NAME", "3/100h"));
        api = new MemberLake(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static Member joinWithPassword(String name) {
        Member member = api.join(name);
        assertEquals(
                name, json(200, api.setPassword(member.session(), PASSWORD)).getString("name"));
        return member;
    }

    private static String signIn(String name, String password) {
        return json(200, api.signIn(name, password)).getString("secret");
    }

    private static HttpRequest.Builder guess(String address, String name) {
        return api.request(
                        "",
                        "POST",
                        "/api/session/password",
                        JsonObject.of("name", name, "password", OTHER).encode())
                .header("X-Forwarded-For", address);
    }

    private static HttpResponse<String> change(String secret, String current) {
        return api.send(
                secret,
                "PUT",
                "/api/password",
                JsonObject.of("password", OTHER, "current", current).encode());
    }

    @Test
    void aMemberSignsInWithTheNameInAnyCaseAndTheTokenKeepsWorking() {
        Member zoe = joinWithPassword("Zoë");
        assertEquals("Zoë", api.identify(signIn(" ZOE\u0308 ", PASSWORD)));
        assertEquals("Zoë", api.identify(zoe.token()));
        assertTrue(json(200, api.send("", "GET", "/api/session/password", "")).getBoolean("inUse"));
        assertEquals("sign-in-failed", problem(401, api.signIn("Zoë", PASSWORD + " ")));
        assertEquals("sign-in-failed", problem(401, api.signIn(Integer.toString(zoe.id()), PASSWORD)));
    }

    @Test
    void nothingInTheDatabaseSignsIn() {
        Member member = joinWithPassword("Dora");
        for (String column : List.of("hash", "lookup_hash")) {
            String stored = lake.database()
                    .queryText("select " + column + " from account_password where shard_key = " + member.id());
            assertTrue(stored.matches("\\$argon2id\\$v=19\\$m=19456,t=2,p=1\\$.{66}|[0-9a-f]{64}"), stored);
            assertEquals("token-unknown", problem(401, api.signIn(stored)));
            assertEquals("token-unknown", api.identify(stored));
            assertEquals("sign-in-failed", problem(401, api.signIn("Dora", stored)));
        }
    }

    @Test
    void responsesAndLimitsAreTheSameWhetherOrNotANameExists() {
        joinWithPassword("Emil");
        api.join("Finn");
        json(200, api.post("/api/accounts/" + joinWithPassword("Gina").id() + "/disable", ""));
        var transcripts = new HashSet<List<String>>();
        for (String name : List.of("Emil", "Finn", "Gina", "Nobody", "\0'\"")) {
            var transcript = new ArrayList<String>();
            for (int host = 1; host <= 4; host++) {
                String spelling = host % 2 == 0 ? name : " " + name.toUpperCase(Locale.ROOT);
                var response = new LakeHttp(lake).send(guess("198.51.100." + host, spelling));
                assertEquals(host < 4 ? "sign-in-failed" : "rate-limited", problem(host < 4 ? 401 : 429, response));
                transcript.add(
                        response.headers().map().keySet() + response.body().replaceAll("in \\d+ s", ""));
            }
            transcripts.add(transcript);
        }
        assertEquals(1, transcripts.size(), transcripts::toString);
        assertEquals("rate-limited", problem(429, api.signIn("Emil", PASSWORD)));
    }

    @Test
    void aChangeNeedsTheCurrentPasswordAndEndsTheOtherSessions() {
        Member member = joinWithPassword("Hans");
        String session = signIn("Hans", PASSWORD);
        for (String unconfirmed : List.of(session, member.session())) {
            assertTrue(
                    json(200, api.send(unconfirmed, "GET", "/api/password", "")).getBoolean("currentNeeded"));
            assertEquals("sign-in-stale", problem(403, api.setPassword(unconfirmed, OTHER)));
            assertEquals("sign-in-stale", problem(403, api.send(unconfirmed, "POST", "/api/password/delete", "")));
        }
        assertEquals(
                "password-wrong", problem(403, change(session, api.join("Ida").token())));
        assertEquals("Hans", api.identify(member.session()));

        json(200, change(session, PASSWORD));
        assertEquals("token-unknown", api.identify(member.session()));
        assertEquals("Hans", api.identify(session));
        assertEquals("sign-in-failed", problem(401, api.signIn("Hans", PASSWORD)));
        signIn("Hans", OTHER);

        String confirmation = JsonObject.of("current", member.token()).encode();
        assertNull(json(200, api.send(session, "POST", "/api/password/delete", confirmation))
                .getValue("changed"));
        assertEquals("sign-in-failed", problem(401, api.signIn("Hans", OTHER)));
    }

    @Test
    void anOldSessionCanNeitherSetAPasswordNorGuessOneForLong() {
        Member member = api.join("Jana");
        lake.database()
                .execute("update session set created = now() - interval '16 minutes' where shard_key = " + member.id());
        assertEquals("sign-in-stale", problem(403, api.setPassword(member.session(), PASSWORD)));
        json(200, api.setPassword(member.token(), PASSWORD));
        assertEquals("Jana", api.identify(member.session()));
        for (int tries = 0; tries < 3; tries++) {
            assertEquals("password-wrong", problem(403, change(member.session(), OTHER)));
        }
        assertEquals("rate-limited", problem(429, change(member.session(), PASSWORD)));
    }

    @Test
    void theAdministratorReplacesAForgottenPasswordWithALinkAndRevokesAStolenOneWithAReset() {
        String account = "/api/accounts/" + joinWithPassword("Karl").id();
        String link = MemberLake.code(json(200, api.post(account + "/invitation", "")));
        json(200, api.setPassword(json(200, api.signIn(link)).getString("secret"), OTHER));
        String session = signIn("Karl", OTHER);

        json(200, api.post(account + "/disable", ""));
        assertEquals("account-disabled", problem(401, api.signIn("Karl", OTHER)));
        json(200, api.post(account + "/enable", ""));
        json(200, api.post(account + "/reset", ""));
        assertEquals("sign-in-failed", problem(401, api.signIn("Karl", OTHER)));
        assertEquals("token-unknown", api.identify(session));
    }

    @Test
    void theCommandSetsAndRemovesThePasswordOfAnAccount() throws IOException {
        api.join("Nora");
        try (var program = new LakeProgram(data, lake.database().url())) {
            Process set = program.withVariable("LC_ALL", "C.UTF-8").begin("password", "set", "--account", "nora");
            try (var in = set.outputWriter(StandardCharsets.UTF_8)) {
                in.write(PASSWORD + "\r\n");
            }
            assertEquals(0, set.onExit().join().exitValue());
            assertEquals("Nora", api.identify(signIn("Nora", PASSWORD)));
            assertTrue(program.run("password").out().contains("The account owner has no password."));
            assertNull(program.run("password", "remove", "--account", "Nora", "--json")
                    .json()
                    .getValue("changed"));
            assertEquals("sign-in-failed", problem(401, api.signIn("Nora", PASSWORD)));
        }
    }

    @Test
    void badInputIsRefusedWithoutRepeatingIt() {
        for (String body : List.of(
                "",
                "[]",
                "{'name':'Lena'}",
                "{'name':1,'password':'secret'}",
                "{'name':'Lena','password':'secret','x':1}",
                "secret")) {
            var response = api.send("", "POST", "/api/session/password", body.replace('\'', '"'));
            assertEquals("body-malformed", problem(400, response));
            assertFalse(response.body().contains("secret"));
        }
        assertEquals("body-too-large", problem(413, api.signIn("Lena", "x".repeat(9000))));
        assertEquals("password-invalid", problem(400, api.setPassword(lake.token(), "short")));
    }

    @Test
    @Tag("slow")
    void duringAFloodOtherRequestsAreServedAndAfterwardsPasswordsToo() {
        Member member = joinWithPassword("Mia");
        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            List<CompletableFuture<HttpResponse<String>>> flood = IntStream.range(0, 40)
                    .mapToObj(n -> client.sendAsync(
                            guess("203.0.113." + n, "Guess " + n).build(), BodyHandlers.ofString()))
                    .toList();
            var codes = new HashSet<String>();
            for (var attempt : flood) {
                assertEquals(
                        200,
                        api.send(member.token(), "GET", "/api/sessions", "").statusCode());
                codes.add(new JsonObject(attempt.join().body()).getString("code"));
            }
            assertTrue(Set.of("sign-in-failed", "sign-in-busy").containsAll(codes), codes::toString);
        }
        assertEquals("Mia", api.identify(signIn("Mia", PASSWORD)));
    }
}
