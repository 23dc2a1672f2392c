package datapunk.lake.acceptance.accounts;

import static datapunk.lake.acceptance.support.MemberLake.code;
import static datapunk.lake.acceptance.support.MemberLake.id;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.MemberLake.Member;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The administrator adds and invites members. */
@Tag("integrity")
class MemberAccountsIT {
    @TempDir
    static Path data;

    private static LakeUnderTest lake;
    private static MemberLake members;

    @BeforeAll
    static void start() {
        lake = LakeUnderTest.withSettings(LakeUnderTest.newDatabase(), data, Map.of("LAKE_UPLOAD_QUOTA", "1k"));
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

    @Test
    void commandsManageMembers() {
        try (var program = new LakeProgram(data, lake.database().url())) {
            JsonObject added = succeed(program, "accounts", "add", "Emil", "--valid", "2h", "--json")
                    .json();
            assertEquals(added.getJsonObject("account"), members.listed(id(added)));
            assertTrue(succeed(program, "accounts").out().matches("(?s).*Emil +member +invited, link valid until.*"));
            String link = succeed(program, "accounts", "invite", "emil").out();
            String token = json(200, members.signIn(link.replaceFirst("(?s).*#invitation=(\\S+).*", "$1")))
                    .getString("token");

            assertTrue(succeed(program, "accounts", "disable", "Emil").out().contains("accounts enable Emil"));
            assertEquals("disabled", members.listed(id(added)).getString("state"));
            assertTrue(program.run("imports", "--account", "Emil").err().contains("disabled"));
            succeed(program, "accounts", "enable", "" + id(added));
            assertEquals("Emil", members.identify(token));
            succeed(program, "accounts", "reset", "Emil");
            assertEquals("invited", members.listed(id(added)).getString("state"));

            assertEquals(1, program.run("accounts", "disable", "nobody").code());
            assertEquals(1, program.run("accounts", "disable", "owner").code());
            assertEquals(
                    2, program.run("accounts", "add", "Late", "--valid", "31d").code());
        }
    }

    @Test
    void commandsActForTheSelectedAccount(@TempDir Path folder) {
        String name = "Zoë O'Neil";
        Member zoe = members.join(name);
        Path file = Takeout.file(
                folder.resolve("a.json"),
                Takeout.records(Takeout.location(525_000_000, 134_000_000, 5, "2019-03-04T05:06:07Z")));
        try (var program = new LakeProgram(data, lake.database().url())) {
            assertFalse(succeed(program, "import", "--account", name, file.toString())
                    .out()
                    .contains("#code="));
            assertEquals(
                    1,
                    json(200, members.send(zoe.token(), "GET", "/api/imports", ""))
                            .getJsonArray("imports")
                            .size());
            assertEquals(0, lake.client.imports().size());

            String hint = "--kinds places,mail --account 'Zoë O'\\''Neil'";
            assertTrue(succeed(program, "keys", "--account", name, "list")
                    .out()
                    .strip()
                    .endsWith(hint));
            succeed(program, "keys", "add", "Assistant", "--kinds", "all", "--account", "" + zoe.id());
            assertEquals(
                    1,
                    json(200, members.send(zoe.token(), "GET", "/api/keys", ""))
                            .getJsonArray("keys")
                            .size());

            assertTrue(program.run("imports", "--account", "nobody").err().contains("No account has the name or ID"));
            assertEquals(2, program.run("imports", "--account", "").code());
            assertEquals(
                    2,
                    program.run("keys", "--account", "owner", "list", "--account", name)
                            .code());
            assertEquals(2, program.run("backup", "--account", name).code());
        }
    }

    @Test
    void onlyTheLocalKeySelectsAnAccount() {
        Member gus = members.join("Gus");
        var http = new LakeHttp(lake);
        for (String path : List.of("/api/imports/sample", "/api/observations")) {
            for (String secret : List.of(lake.token(), gus.token())) {
                var request = members.request(secret, "POST", path, "{}").header("Lake-Account", "Anna");
                assertEquals("local-key-needed", problem(403, http.send(request)));
            }
        }
        var point = JsonObject.of("time", "2020-01-02T03:04:05Z", "lon", 13.4, "lat", 52.5);
        var push = lake.request("/api/observations")
                .header("Lake-Account", "gus")
                .POST(BodyPublishers.ofString(JsonArray.of(point).encode()));
        json(200, http.send(push));
        assertEquals(
                1,
                json(200, members.send(gus.token(), "GET", "/api/live/devices", ""))
                        .getJsonArray("devices")
                        .size());
        assertEquals(
                "owner-needed",
                problem(403, http.send(lake.request("/api/accounts").header("Lake-Account", "Gus"))));
    }

    @Test
    void theQuotaCountsAMembersKeptAndUnfinishedUploads() {
        String token = members.join("Hana").token();
        String records = Takeout.records(Takeout.location(525_000_000, 134_000_000, 5, "2019-03-04T05:06:07Z"));
        String upload = json(201, beginUpload(token, records.length())).getString("id");
        int free = 1024 - records.length();
        assertEquals("upload-quota", problem(413, beginUpload(token, free + 1)));

        assertEquals(
                204,
                members.send(token, "PATCH", "/api/uploads/" + upload + "?offset=0", records)
                        .statusCode());
        String start = JsonObject.of("uploads", JsonArray.of(JsonObject.of("id", upload)))
                .encode();
        String imported =
                json(202, members.send(token, "POST", "/api/imports", start)).getString("id");
        String detail = json(413, beginUpload(token, free + 1)).getString("detail");
        assertTrue(detail.contains("of which " + records.length() + " are used"), detail);
        String rest = json(201, beginUpload(token, free)).getString("id");
        assertEquals("upload-quota", problem(413, beginUpload(token, 1)));
        json(201, beginUpload(members.join("Ivo").token(), 1024));
        json(201, beginUpload(lake.token(), 1025));

        assertEquals(
                204, members.send(token, "DELETE", "/api/uploads/" + rest, "").statusCode());
        try (var client = new LakeClient(URI.create(lake.url()), token)) {
            LakeUnderTest.awaitEnd(client, imported);
            client.undo(imported);
        }
        Await.until(
                "the undone import has freed its file",
                () -> beginUpload(token, 1024).statusCode() == 201);
    }

    private static HttpResponse<String> beginUpload(String token, int bytes) {
        return members.send(
                token,
                "POST",
                "/api/uploads",
                JsonObject.of("name", "a.json", "size", bytes).encode());
    }

    private static CommandResult succeed(LakeProgram program, String... words) {
        CommandResult result = program.run(words);
        assertEquals(0, result.code(), result::toString);
        return result;
    }
}
