package datapunk.lake.app.e2e;

import static datapunk.lake.app.e2e.MemberLake.code;
import static datapunk.lake.app.e2e.MemberLake.id;
import static datapunk.lake.app.e2e.MemberLake.json;
import static datapunk.lake.app.e2e.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.e2e.MemberLake.Member;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The administrator adds and invites members. */
class MemberAccountsIT {
    @TempDir
    static Path data;

    private static LakeUnderTest lake;
    private static MemberLake members;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.fresh(data);
        members = new MemberLake(lake);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static JsonObject invite(int id, String body) {
        return json(200, members.post("/api/accounts/" + id + "/invitation", body));
    }

    @Test
    void anInvitationWorksOnceAndGivesOnlyTheMemberAnAccessToken() {
        JsonObject added = members.add(" Anna ");
        assertEquals("invited", added.getJsonObject("account").getString("state"));
        assertEquals(added.getJsonObject("account"), members.listed(id(added)));
        assertTrue(added.getJsonObject("invitation").getString("url").endsWith("/#invitation=" + code(added)));
        assertEquals("token-unknown", members.identify(code(added)));

        JsonObject signedIn = json(200, members.signIn(code(added)));
        assertEquals("Anna", members.identify(signedIn.getString("secret")));
        assertEquals("Anna", members.identify(signedIn.getString("token")));
        assertEquals("token-unknown", problem(401, members.signIn(code(added))));
        assertFalse(json(200, members.signIn(signedIn.getString("token"))).containsKey("token"));

        JsonObject listed = members.listed(id(added));
        assertEquals(List.of("member", "active"), List.of(listed.getString("role"), listed.getString("state")));
        assertNotNull(listed.getString("lastUsed"));
        assertNull(listed.getString("invitationExpires"));
        assertEquals("administrator", members.listed(1).getString("role"));
    }

    @Test
    void aNewInvitationReplacesTheLastOneAndKeepsTheToken() {
        Member ben = members.join("Ben");
        String first = code(invite(ben.id(), ""));
        String second = code(invite(ben.id(), "{}"));
        assertEquals("token-unknown", problem(401, members.signIn(first)));
        assertFalse(json(200, members.signIn(second)).containsKey("token"));
        assertEquals("Ben", members.identify(ben.token()));
    }

    @Test
    void anInvitationExpires() {
        JsonObject added = members.add("Cleo");
        Instant created = added.getJsonObject("account").getInstant("created");
        Instant expires = added.getJsonObject("invitation").getInstant("expires");
        assertEquals(7 * 24, Duration.between(created, expires).toHours());

        String code = code(invite(id(added), "{\"seconds\": 1}"));
        Await.until(
                "the invitation has expired", () -> members.listed(id(added)).getString("invitationExpires") == null);
        assertEquals("token-unknown", problem(401, members.signIn(code)));
        assertEquals("invited", members.listed(id(added)).getString("state"));
    }

    @Test
    void ofConcurrentRequestsOnePerNameSucceeds() {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Integer> statuses = IntStream.range(0, 16)
                    .mapToObj(i -> JsonObject.of("name", (i % 2 == 0 ? "Twin " : "TWIN ") + i / 2))
                    .map(body ->
                            CompletableFuture.supplyAsync(() -> members.post("/api/accounts", body.encode()), threads))
                    .toList()
                    .stream()
                    .map(response -> response.join().statusCode())
                    .sorted()
                    .toList();
            assertEquals(IntStream.range(0, 16).mapToObj(i -> i < 8 ? 201 : 409).toList(), statuses);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  ", "12", "a\\nb", "a\\u0000", "a\\u202Eb", "a  b", "a\\u00A0b", "a\\ud800"})
    void aNameThatCouldMisleadIsRefused(String name) {
        assertEquals(
                "account-name-invalid", problem(400, members.post("/api/accounts", "{\"name\": \"" + name + "\"}")));
    }

    @Test
    void invalidRequestsAddNobody() {
        String before = members.send(lake.token(), "GET", "/api/accounts", "").body();
        for (String extra :
                List.of("\"seconds\": 0", "\"seconds\": 2592001", "\"seconds\": \"1\"", "\"role\": \"x\"")) {
            assertEquals(
                    "body-malformed",
                    problem(400, members.post("/api/accounts", "{\"name\": \"Dora\", " + extra + "}")));
        }
        String tooLong = JsonObject.of("name", "x".repeat(65)).encode();
        assertEquals("account-name-invalid", problem(400, members.post("/api/accounts", tooLong)));
        assertEquals("name-taken", problem(409, members.post("/api/accounts", "{\"name\": \"Owner\"}")));
        for (String id : List.of("0", "-2", "999", "99999999999", "Anna")) {
            assertEquals("account-unknown", problem(404, members.post("/api/accounts/" + id + "/invitation", "")));
        }
        assertEquals("account-is-administrator", problem(409, members.post("/api/accounts/1/invitation", "")));
        assertEquals(
                before, members.send(lake.token(), "GET", "/api/accounts", "").body());
    }
}
