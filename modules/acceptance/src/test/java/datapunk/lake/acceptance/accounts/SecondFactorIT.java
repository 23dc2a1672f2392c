package datapunk.lake.acceptance.accounts;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.AuditEntries;
import datapunk.lake.acceptance.support.AuthenticatorApp;
import datapunk.lake.acceptance.support.EmbeddedCommand;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.MemberLake.Member;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signing in with a second factor, at two processes that share a database. */
@Tag("integrity")
class SecondFactorIT {
    private static final String PATH = "/api/second-factor";
    private static final String PASSWORD = "correct horse battery";
    private static final String WRONG_RECOVERY_CODE = "aaaa-bbbb-cccc-dddd";

    @TempDir
    static Path data;

    private static LakeUnderTest lake;
    private static LakeUnderTest otherProcess;
    private static MemberLake api;
    private static MemberLake other;

    private record Enrolled(String name, Member member, AuthenticatorApp app, JsonArray recoveryCodes) {
        HttpResponse<String> signIn(MemberLake at, String code) {
            return at.send(
                    "",
                    "POST",
                    "/api/session/password",
                    JsonObject.of("name", name, "password", PASSWORD, "code", code)
                            .encode());
        }

        String getRecoveryCode(int index) {
            return recoveryCodes.getString(index);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        lake = LakeUnderTest.over(LakeUnderTest.newDatabase(), data.resolve("first"));
        api = new MemberLake(lake);
        enrol("First");
        otherProcess = LakeUnderTest.over(lake.database(), data.resolve("second"));
        other = new MemberLake(otherProcess);
        copyKey();
    }

    @AfterAll
    static void stop() {
        otherProcess.close();
        lake.close();
    }

    private static void copyKey() throws IOException {
        Files.copy(
                lake.dataFolder().resolve("connections.key"),
                otherProcess.dataFolder().resolve("connections.key"));
    }

    private static HttpResponse<String> confirm(String secret, String action, String password, String code) {
        return api.send(
                secret,
                "POST",
                PATH + action,
                JsonObject.of("password", password, "code", code).encode());
    }

    private static AuthenticatorApp begin(Member member) {
        json(200, api.setPassword(member.session(), PASSWORD));
        return new AuthenticatorApp(json(200, api.send(member.session(), "POST", PATH + "/setup", ""))
                .getString("secret"));
    }

    private static Enrolled enrol(String name) {
        return enrol(name, api.join(name));
    }

    private static Enrolled enrol(String name, Member member) {
        AuthenticatorApp app = begin(member);
        JsonObject enabled = json(200, confirm(member.session(), "/enable", PASSWORD, app.readCode()));
        return new Enrolled(name, member, app, enabled.getJsonArray("recoveryCodes"));
    }

    private static JsonObject readStatus(MemberLake at, Member member) {
        return json(200, at.send(member.token(), "GET", PATH, ""));
    }

    private static JsonObject runCommand(String... words) {
        var result = EmbeddedCommand.run(Map.of("LAKE_DATA", lake.dataFolder().toString()), words);
        assertEquals(0, result.code(), result::toString);
        return result.json();
    }

    /** Sends the same code to both processes at once, and counts the results. */
    private static Map<String, Long> race(Enrolled account, String code, int attempts) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var responses = IntStream.range(0, attempts)
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> account.signIn(i % 2 == 0 ? api : other, code), threads))
                    .toList();
            return responses.stream()
                    .map(response -> new JsonObject(response.join().body()).getString("code", "signed-in"))
                    .collect(Collectors.groupingBy(result -> result, Collectors.counting()));
        }
    }

    @Test
    void turningItOnNeedsThePasswordAndACodeAndEndsOtherSessions() {
        Member anna = api.join("Anna");
        assertEquals("password-needed", problem(409, api.send(anna.session(), "POST", PATH + "/setup", "")));
        assertEquals(
                "second-factor-not-begun", problem(409, confirm(anna.session(), "/enable", anna.token(), "123456")));
        AuthenticatorApp app = begin(anna);
        String earlier = json(200, api.signIn("Anna", PASSWORD)).getString("secret");
        assertEquals("Anna", api.identify(earlier));

        String code = app.readCode();
        assertEquals("password-wrong", problem(403, confirm(anna.session(), "/enable", "another password", code)));
        assertEquals(
                "second-factor-wrong", problem(403, confirm(anna.session(), "/enable", PASSWORD, app.readCode(3))));
        JsonObject enabled = json(200, confirm(anna.session(), "/enable", PASSWORD, code));

        assertEquals("token-unknown", api.identify(earlier));
        assertEquals("Anna", api.identify(anna.session()));
        assertEquals("Anna", api.identify(json(200, api.signIn(anna.token())).getString("secret")));
        assertEquals("second-factor-needed", problem(401, api.signIn("Anna", PASSWORD)));
        assertEquals("sign-in-failed", problem(401, api.signIn("Anna", "another password")));
        var enrolled = new Enrolled("Anna", anna, app, enabled.getJsonArray("recoveryCodes"));
        assertEquals("second-factor-used", problem(403, enrolled.signIn(api, code)));
        assertEquals("second-factor-on", problem(409, api.send(anna.session(), "POST", PATH + "/setup", "")));

        String row = lake.database().queryText("select f::text from second_factor f where shard_key = " + anna.id());
        assertFalse(row.contains(app.secret())
                || row.contains(enrolled.getRecoveryCode(0).replace("-", "")));
    }

    @Test
    void aCodeWorksOnceAcrossProcesses() {
        Enrolled ben = enrol("Ben");
        assertEquals(
                Map.of("signed-in", 1L, "second-factor-used", 5L),
                race(ben, ben.app().readCode(1), 6));
        String typed = " "
                + ben.getRecoveryCode(0)
                        .toUpperCase(Locale.ROOT)
                        .replace('-', ' ')
                        .replace('O', '0');
        assertEquals(Map.of("signed-in", 1L, "recovery-code-used", 3L), race(ben, typed, 4));
        assertEquals(9, readStatus(api, ben.member()).getInteger("recoveryCodesLeft"));
    }

    @Test
    void wrongCodesAreLimitedAcrossProcesses() {
        Enrolled cleo = enrol("Cleo");
        assertEquals("second-factor-malformed", problem(400, cleo.signIn(api, "12345")));
        assertEquals(
                Map.of("second-factor-wrong", 5L, "second-factor-limited", 3L),
                race(cleo, cleo.app().readCode(4), 8));
        assertEquals(
                "second-factor-limited",
                problem(429, cleo.signIn(other, cleo.app().readCode(1))));

        String letTimePass = "update second_factor set failed = failed - interval '2 minutes' where shard_key = "
                + cleo.member().id();
        lake.database().execute(letTimePass);
        assertEquals("second-factor-wrong", problem(403, cleo.signIn(api, WRONG_RECOVERY_CODE)));
        HttpResponse<String> limited = cleo.signIn(api, cleo.getRecoveryCode(0));
        assertEquals("second-factor-limited", problem(429, limited));
        assertTrue(limited.headers().firstValueAsLong("Retry-After").orElseThrow() > 60);

        lake.database().execute(letTimePass);
        json(200, cleo.signIn(api, cleo.getRecoveryCode(0)));
        assertEquals(Map.of("second-factor-wrong", 2L), race(cleo, WRONG_RECOVERY_CODE, 2));
    }

    @Test
    void anInvitationAsksForTheCodeUntilTheAccountIsReset() {
        Enrolled dora = enrol("Dora");
        String account = "/api/accounts/" + dora.member().id();
        String invitation = MemberLake.code(json(200, api.post(account + "/invitation", "")));
        assertEquals("second-factor-needed", problem(401, api.signIn(invitation)));
        JsonObject body =
                JsonObject.of("token", invitation, "code", enrol("Stranger").getRecoveryCode(0));
        assertEquals("second-factor-wrong", problem(403, api.send("", "POST", "/api/session", body.encode())));
        json(
                200,
                api.send(
                        "",
                        "POST",
                        "/api/session",
                        body.put("code", dora.app().readCode(1)).encode()));

        json(200, api.signIn(MemberLake.code(json(200, api.post(account + "/reset", "")))));
    }

    @Test
    void newRecoveryCodesAndTurningItOffNeedThePasswordAndACode() {
        Enrolled emil = enrol("Emil");
        String session = emil.member().session();
        assertEquals(
                "password-wrong",
                problem(403, confirm(session, "/disable", "another password", emil.getRecoveryCode(0))));
        assertEquals("body-malformed", problem(400, confirm(session, "/disable", PASSWORD, " ")));
        String renewed = json(200, confirm(session, "/recovery-codes", PASSWORD, emil.getRecoveryCode(0)))
                .getJsonArray("recoveryCodes")
                .getString(0);
        assertEquals(
                "second-factor-wrong", problem(403, confirm(session, "/disable", PASSWORD, emil.getRecoveryCode(1))));
        assertNull(json(200, confirm(session, "/disable", PASSWORD, renewed)).getString("enabled"));
        assertEquals("second-factor-off", problem(409, confirm(session, "/disable", PASSWORD, renewed)));
        json(200, api.signIn("Emil", PASSWORD));

        List<String> expected = Stream.of(
                        "password-set",
                        "second-factor-enabled",
                        "recovery-code-used",
                        "recovery-codes-renewed",
                        "recovery-code-used",
                        "second-factor-disabled")
                .map(action -> action + " by member")
                .toList();
        Await.until(
                "the log is complete",
                () -> AuditEntries.read(api, session, "access").equals(expected));
    }

    @Test
    void withoutItsKeyALakeAcceptsOnlyRecoveryCodesUntilAReset() throws IOException {
        Enrolled finn = enrol("Finn");
        Files.delete(otherProcess.dataFolder().resolve("connections.key"));
        try {
            assertTrue(readStatus(other, finn.member()).getBoolean("keyMissing"));
            assertEquals("second-factor-needed", problem(401, other.signIn("Finn", PASSWORD)));
            assertEquals(
                    "second-factor-key-missing",
                    problem(409, finn.signIn(other, finn.app().readCode(1))));
            json(200, finn.signIn(other, finn.getRecoveryCode(0)));
        } finally {
            copyKey();
        }
        json(200, finn.signIn(other, finn.app().readCode(1)));

        assertEquals("local-key-needed", problem(403, api.send(finn.member().token(), "POST", PATH + "/reset", "")));
        assertNull(runCommand("second-factor", "reset", "--account", "Finn", "--json")
                .getString("enabled"));
        json(200, other.signIn("Finn", PASSWORD));
        Await.until(
                "the reset is in the member's log",
                () -> AuditEntries.read(api, finn.member().token(), "access")
                        .contains("second-factor-reset by command-line"));
    }

    @Test
    void aMemberWhoMustHaveOneCanOnlySetItUpButTokensKeepWorking() {
        Member gina = api.join("Gina");
        assertEquals(
                "owner-needed",
                problem(403, api.send(gina.token(), "PUT", PATH + "/requirement", "{\"required\":true}")));
        assertTrue(runCommand("second-factor", "require", "--json").getBoolean("requiredForMembers"));
        try {
            for (String line : List.of(
                    "GET /api/summary",
                    "POST /api/keys",
                    "POST /api/export/link",
                    "POST /api/observations",
                    "POST /api/password/delete",
                    "POST /mcp")) {
                String[] parts = line.split(" ", -1);
                assertEquals(
                        "second-factor-required",
                        problem(401, other.send(gina.session(), parts[0], parts[1], "")),
                        line);
            }
            assertEquals("Gina", api.identify(gina.token()));
            assertEquals(
                    "second-factor-required",
                    api.identify(json(200, api.signIn(gina.token())).getString("secret")));
            assertEquals(
                    "owner", api.identify(json(200, api.signIn(lake.token())).getString("secret")));

            enrol("Gina", gina);
            assertEquals("Gina", other.identify(gina.session()));
        } finally {
            assertFalse(runCommand("second-factor", "optional", "--json").getBoolean("requiredForMembers"));
        }
    }
}
