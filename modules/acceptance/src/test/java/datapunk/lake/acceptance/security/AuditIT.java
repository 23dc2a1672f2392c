package datapunk.lake.acceptance.security;

import static datapunk.lake.acceptance.support.MemberLake.code;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.AuditEntries;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.MemberLake.Member;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit log, and API keys that expire. */
@Tag("integrity")
@Tag("smoke")
class AuditIT {
    private static final String DELETION = """
            {"corrections": [{"kind": "delete", "start": "2019-04-03T01:00:00Z", "end": "2019-04-03T03:00:00Z"}]}
            """;

    private static LakeUnderTest lake;
    private static MemberLake members;
    private static LakeProgram program;

    @BeforeAll
    static void start(@TempDir Path data) {
        lake = LakeUnderTest.fresh(data);
        members = new MemberLake(lake);
        program = new LakeProgram(data, lake.database().url());
    }

    @AfterAll
    static void stop() {
        program.close();
        lake.close();
    }

    private static HttpResponse<String> send(Member member, String method, String path, String body) {
        HttpResponse<String> response = members.send(member.token(), method, path, body.replace('\'', '"'));
        assertEquals(2, response.statusCode() / 100, response::body);
        return response;
    }

    private static JsonObject create(Member member, String path, String body) {
        return new JsonObject(send(member, "POST", path, body).body());
    }

    private static List<String> read(Member member, String category) {
        return AuditEntries.read(members, member.token(), category);
    }

    private static List<String> readAdministrators(String part) {
        return AuditEntries.read(members, lake.token(), "").stream()
                .filter(line -> line.contains(part))
                .toList();
    }

    private static String run(String... words) {
        var result = program.run(words);
        assertEquals(0, result.code(), result::err);
        return result.out();
    }

    private static void assertNotStored(String... texts) {
        String stored = lake.database().queryText("select string_agg(e::text, ' ') from audit_entry e");
        for (String text : texts) {
            assertFalse(stored.contains(text), text);
        }
    }

    @Test
    void signInsShowTheirMethodAndFailuresGoToTheAdministrator() {
        Member anna = members.join("Anna");
        String session = json(200, members.signIn(anna.token())).getString("secret");
        members.send(session, "DELETE", "/api/session", "");
        String link = new JsonObject(run("link", "--account", "Anna", "--json"))
                .encode()
                .replaceAll(".*#code=([\\w-]+).*", "$1");
        json(200, members.signIn(link));
        send(anna, "DELETE", "/api/sessions", "");
        for (String refused : List.of(link, "hunter2", "hunter3")) {
            assertEquals("token-unknown", problem(401, members.signIn(refused)));
        }

        assertEquals(
                List.of(
                        "sign-in invitation by member",
                        "sign-in token by member",
                        "sign-out by member",
                        "sign-in-link-created by command-line",
                        "sign-in link by member",
                        "all-sessions-ended by member"),
                read(anna, "sign-ins"));
        assertEquals(
                List.of("sign-in-failed link by unknown", "sign-in-failed token x2 by unknown"),
                readAdministrators("failed"));
        assertEquals(List.of("sign-in-link-created Anna by command-line"), readAdministrators("created Anna"));
        assertNotStored(anna.token(), anna.session(), session, link, "hunter");
        JsonObject newest = json(200, send(anna, "GET", "/api/audit", ""))
                .getJsonArray("entries")
                .getJsonObject(0);
        assertEquals("127.0.0.1 Java-http-client", newest.getString("address") + " " + newest.getString("browser"));
    }

    @Test
    void keysAndWebhooksAreRecordedWithoutTheirSecrets() {
        Member ben = members.join("Ben");
        JsonObject key = create(ben, "/api/keys", "{'name': 'Script', 'kinds': ['mail']}");
        send(ben, "DELETE", "/api/keys/" + key.getString("id"), "");
        JsonObject phone = create(ben, "/api/live/devices", "{'name': 'Pixel', 'app': 'owntracks'}");
        String id = phone.getJsonObject("device").getString("id");
        JsonObject replaced = create(ben, "/api/live/devices/" + id + "/key", "{}");
        send(ben, "DELETE", "/api/live//%64evices/" + id + "/key/", "");
        assertEquals(
                404,
                members.send(ben.token(), "DELETE", "/api/live/devices/none/key", "")
                        .statusCode());
        send(ben, "PUT", "/api/family", "{'sharing': true}");
        send(ben, "PUT", "/api/family", "{'sharing': false}");
        send(ben, "PUT", "/api/street-labels", "{'tileServer': ''}");
        String url = lake.url() + "/hidden-path?token=hidden-query";
        JsonObject webhook = json(
                201,
                members.post(
                        "/api/webhooks",
                        JsonObject.of("url", url, "type", List.of("import")).encode()));

        assertEquals(
                List.of(
                        "api-key-created Script by member",
                        "api-key-revoked Script by member",
                        "device-added Pixel by member",
                        "device-key-replaced " + id + " by member",
                        "device-key-revoked " + id + " by member",
                        "family-joined by member",
                        "family-left by member",
                        "street-lookups-stopped by member"),
                read(ben, "access"));
        assertEquals(List.of(), readAdministrators("Script"));
        assertEquals(List.of("webhook-added 127.0.0.1 by administrator"), readAdministrators("webhook"));
        assertNotStored(
                key.getString("key"),
                phone.getString("key"),
                replaced.getString("key"),
                webhook.getString("secret"),
                "hidden");
    }

    @Test
    void exportsAndDeletionsAreRecordedWithoutTheirPeriods() {
        Member carla = members.join("Carla");
        send(carla, "POST", "/api/corrections", DELETION);
        send(carla, "DELETE", "/api/kinds/mail", "");
        String link = create(carla, "/api/export/link", "").getString("url");
        assertEquals(200, members.send("", "GET", link + "&originals=true", "").statusCode());
        send(carla, "GET", "/api/export?kind=points&format=gpx&from=2019-04-03", "");
        send(carla, "GET", "/api/stays?format=csv", "");
        send(carla, "GET", "/api/stays?format=CSV", "");
        send(carla, "GET", "/api/stays?format=json", "");
        assertEquals(
                400,
                members.send(carla.token(), "GET", "/api/stays?format=doc", "").statusCode());

        assertEquals(
                List.of(
                        "account-exported originals by member",
                        "data-exported points.gpx by member",
                        "data-exported stays.csv x2 by member"),
                read(carla, "exports"));
        assertEquals(List.of("period-deleted by member", "kind-removed mail by member"), read(carla, "deletions"));
        assertNotStored("2019-04", link.substring(link.indexOf('=') + 1));
    }

    @Test
    void whatTheAdministratorDoesIsInBothLogsAndADeletionLeavesOnlyTheNumber() {
        Member dan = members.join("Dan");
        String path = "/api/accounts/" + dan.id();
        json(200, members.post(path + "/disable", ""));
        json(200, members.post(path + "/enable", ""));
        String invitation = code(json(200, members.post(path + "/reset", "")));
        String token = json(200, members.signIn(invitation)).getString("token");
        assertEquals(
                Stream.of("invited", "disabled", "enabled", "reset", "invited")
                        .map(change -> "account-" + change + " by administrator")
                        .toList(),
                AuditEntries.read(members, token, "administration"));
        assertEquals(
                Stream.of("added", "disabled", "enabled", "reset")
                        .map(change -> "account-" + change + " Dan by administrator")
                        .toList(),
                readAdministrators("Dan"));

        json(202, members.post(path + "/delete", "{\"name\": \"Dan\"}"));
        lake.database().execute("update account set deleted = deleted - interval '10 seconds'");
        Await.until("the name is gone", () -> readAdministrators("Dan").isEmpty());
        assertTrue(run("audit", "--limit", "1").matches("(?s).* account-deleted +deleted account " + dan.id() + " .*"));
        assertEquals(
                0,
                DatabaseContent.number(
                        lake.database(), "select count(*) from audit_entry where shard_key = " + dan.id()));
        assertNotStored("Dan", invitation);
    }

    @Test
    void theCommandPagesThroughAMembersLogAndRefusesBadInput() {
        Member eva = members.join("Eva");
        json(200, members.signIn(eva.token()));
        var paged = new ArrayList<String>();
        for (String after = ""; after != null; ) {
            var page = new JsonObject(run("audit", "--account", "Eva", "--limit", "2", "--after", after, "--json"));
            paged.addAll(0, AuditEntries.describe(page));
            after = page.getString("next");
        }
        assertEquals(3, paged.size());
        assertEquals(read(eva, ""), paged);
        assertEquals(
                "No entries.",
                run("audit", "--account", "Eva", "--category", "exports").strip());

        assertEquals(2, program.run("audit", "--category", "keys").code());
        for (String query : List.of("category=keys", "limit=0", "after=1.2")) {
            assertEquals(
                    "parameter-malformed", problem(400, members.send(eva.token(), "GET", "/api/audit?" + query, "")));
        }
    }

    @Test
    void anExpiredKeyIsRefusedAndStaysListed() {
        Member finn = members.join("Finn");
        JsonObject lasting = create(finn, "/api/keys", "{'name': 'Lasting', 'kinds': ['mail']}");
        var expiring = new JsonObject(
                run("keys", "add", "Trial", "--kinds", "mail", "--days", "30", "--account", "Finn", "--json"));
        assertEquals(
                29,
                Duration.between(Instant.now(), expiring.getInstant("expires")).toDays());
        String key = expiring.getString("key");
        json(200, members.send(key, "GET", "/api/search/status", ""));

        lake.database()
                .execute(
                        "update api_key set expires = expires - interval '31 days' where name in ('Lasting', 'Trial')");
        assertEquals("api-key-expired", problem(401, members.send(key, "GET", "/api/search/status", "")));
        assertEquals("api-key-expired", problem(401, members.send(key, "POST", "/mcp", "{}")));
        json(200, members.send(lasting.getString("key"), "GET", "/api/search/status", ""));
        assertTrue(run("keys", "--account", "Finn").matches("(?s)Lasting((?!expire).)*Trial.*, expired 20.*"));
        assertEquals(List.of("api-key-created Finn by command-line"), readAdministrators("created Finn"));
    }

    @Test
    void anExpiryMustBeATimestampInTheNextTenYears() {
        for (Object expires :
                List.of("", "tomorrow", "2090-01-31", "2020-01-31T00:00:00Z", "9999-01-31T00:00:00Z", 30, true)) {
            JsonObject body = JsonObject.of("name", "Bad", "kinds", List.of("mail"), "expires", expires);
            assertEquals("body-malformed", problem(400, members.post("/api/keys", body.encode())));
        }
        assertEquals(
                2,
                program.run("keys", "add", "Bad", "--kinds", "mail", "--days", "0")
                        .code());
    }
}
