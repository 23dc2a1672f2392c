package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.RestorableMember;
import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.RandomAccessFile;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Moves accounts between three lakes. The tests are ordered, so that the first move is cleaned up during the others. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("integrity")
class ShardMoveIT {
    private static final AtomicInteger SECONDS = new AtomicInteger(1_700_000_000);

    @TempDir
    static Path folder;

    private static ShardedLakes lakes;
    private static RestorableMember anna;
    private static long annasMove;

    @BeforeAll
    static void start() throws Exception {
        lakes = new ShardedLakes(folder, "eu", "us");
        lakes.placeOn("main");
        anna = new RestorableMember(lakes.coordinator(), "Anna", folder);
        lakes.coordinator().switchTo(lakes.coordinator().localKey());
    }

    @AfterAll
    static void stop() {
        lakes.close();
    }

    private static HttpResponse<String> send(String shard, String secret, String method, String path, String body) {
        return new MemberLake(lakes.get(shard)).send(secret, method, path, body.replace('\'', '"'));
    }

    private static String addPhone(MemberLake.Member member) {
        return json(
                        201,
                        send("main", member.token(), "POST", "/api/live/devices", "{'name':'Phone','app':'owntracks'}"))
                .getString("key");
    }

    private static HttpResponse<String> report(String shard, String key) {
        return send(
                shard,
                key,
                "POST",
                "/pub",
                "{'_type':'location','lat':52.5,'lon':13.4,'tst':" + SECONDS.addAndGet(10) + "}");
    }

    private static JsonObject plan(String query) {
        return json(200, lakes.administer("GET", "/api/shards/plan" + query, ""));
    }

    private static String readFence(String shard, int account) {
        return lakes.get(shard)
                .database()
                .queryText("select coalesce(max(coalesce(fence, 'none')), 'absent') from account where shard_key = "
                        + account);
    }

    private static String findShard(int account) {
        return new MemberLake(lakes.coordinator()).listed(account).getString("shard");
    }

    private static void assertRefused(int status, String code, String cause, int account) {
        JsonObject refusal = json(status, lakes.requestMove(account, "eu"));
        assertEquals(code, refusal.getString("code"));
        assertTrue(refusal.getString("detail").contains(cause), refusal::encode);
        assertEquals(List.of("none", "absent"), List.of(readFence("main", account), readFence("eu", account)));
    }

    private static void asAnna(String shard, ThrowingConsumer<LakeUnderTest> check) throws Throwable {
        LakeUnderTest lake = lakes.get(shard);
        lake.switchTo(anna.member.token());
        try {
            check.accept(lake);
        } finally {
            lake.switchTo(lake.localKey());
        }
    }

    @Test
    @Order(1)
    void thePlanShowsWhatTheStrategyCallsForAndChangesNothing() throws Exception {
        assertEquals(List.of(), plan("").getJsonArray("moves").getList());
        lakes.placeOn("eu");

        JsonObject plan = plan("");

        JsonObject move = plan.getJsonArray("moves").getJsonObject(0);
        assertEquals(
                "Anna main eu []",
                String.join(
                        " ",
                        Stream.of("name", "from", "to", "blockers")
                                .map(move::getValue)
                                .map(String::valueOf)
                                .toList()));
        assertEquals(lakes.get("eu").url(), move.getString("url"));
        assertTrue(move.getLong("originalBytes") >= Files.size(folder.resolve("Anna.json")), move::encode);
        assertTrue(move.getLong("rowBytes") > RestorableMember.POINTS, move::encode);
        assertEquals(move.getLong("rowBytes") + move.getLong("originalBytes"), plan.getLong("bytes"));
        assertEquals("0", lakes.coordinator().database().queryText("select count(*) from shard_move"));
        assertEquals("absent", readFence("eu", anna.member.id()));

        lakes.setStrategy("{'kind':'region','regions':[{'shard':'eu','countries':['DE']}]}");
        assertEquals("Anna", plan("").getJsonArray("unplaced").getJsonObject(0).getString("name"));
        lakes.placeOn("main");
    }

    @Test
    @Order(2)
    void aMovedAccountGivesTheSameResultsAtEveryAddress() throws Throwable {
        String token = anna.member.token();
        String key = json(201, send("main", token, "POST", "/api/keys", "{'name':'Tool','kinds':['mail']}"))
                .getString("key");
        assertEquals("Anna", new MemberLake(lakes.get("us")).identify(token), "which us now remembers");
        json(201, send("main", token, "POST", "/api/geofences", "{'name':'Home','lon':13.4,'lat':52.5}"));
        json(200, send("main", token, "PUT", "/api/family", "{'sharing':true}"));
        json(200, send("main", token, "PUT", "/api/display-name", "{'displayName':'Kim'}"));
        JsonObject zone = json(201, send("main", token, "POST", "/api/privacy-zones", "{'name':'A','lon':1,'lat':2}"));
        JsonObject link =
                json(201, send("main", token, "POST", "/api/shares", "{'from':'2015-01-01','to':'2015-01-03'}"));
        JsonObject locked =
                json(201, send("main", token, "POST", "/api/shares", "{'live':true,'password':'open sesame'}"));
        JsonObject view = json(200, send("main", link.getString("token"), "GET", "/api/shared", ""));
        String session =
                json(200, new MemberLake(lakes.get("main")).signIn(token)).getString("secret");

        annasMove = lakes.move(anna.member.id(), "eu");

        assertEquals("eu", findShard(anna.member.id()));
        assertEquals(List.of("left", "none"), List.of(readFence("main", 2), readFence("eu", 2)));
        assertEquals("move-switched", problem(409, lakes.administer("DELETE", "/api/shards/moves/" + annasMove, "")));
        assertEquals(annasMove, lakes.queueMove(anna.member.id(), "eu"));
        assertEquals("move-running", problem(409, lakes.requestMove(anna.member.id(), "us")));
        asAnna("eu", anna::assertIntact);
        asAnna("main", anna::assertIntact);
        assertEquals(
                52.5,
                json(200, send("eu", token, "GET", "/api/geofences/home", "")).getDouble("lat"));
        assertEquals(
                false,
                json(200, send("eu", token, "GET", "/api/family", "")).getBoolean("sharing"),
                "with other people");
        JsonObject signedIn = json(200, send("eu", token, "GET", "/api/session", ""));
        assertEquals("Kim", signedIn.getJsonObject("account").getString("displayName"));
        json(200, send("main", key, "GET", "/api/search/status", ""));
        assertEquals(view, json(200, send("main", link.getString("token"), "GET", "/api/shared", "")));
        assertEquals(zone, json(200, send("eu", token, "PATCH", "/api/privacy-zones/" + zone.getString("id"), "{}")));
        json(200, send("main", locked.getString("token"), "POST", "/api/shared/unlock", "{'password':'open sesame'}"));
        send("eu", token, "DELETE", "/api/shares/" + link.getString("id"), "");
        assertEquals("share-unknown", problem(404, send("eu", link.getString("token"), "GET", "/api/shared", "")));
        assertNotEquals(
                200,
                send("main", link.getString("token"), "GET", "/api/shared", "").statusCode());
        assertEndedSessionIsRefusedAtTheSource(session);
        assertEquals("account-moving", problem(503, send("us", token, "GET", "/api/session", "")));
        assertEquals("Anna", new MemberLake(lakes.get("us")).identify(token));
    }

    /** The source keeps its copy of the account for a while, including the session. */
    private static void assertEndedSessionIsRefusedAtTheSource(String session) {
        assertEquals(204, send("eu", session, "DELETE", "/api/session", "").statusCode());
        var fromPage = new MemberLake(lakes.get("main"))
                .request(session, "GET", "/api/summary", "")
                .header("Sec-Fetch-Site", "same-origin");
        assertNotEquals(200, new LakeHttp(lakes.get("main")).send(fromPage).statusCode());
    }

    @Test
    @Order(3)
    void aMoveCanBeAbortedWhileItsAccountIsFenced() throws Exception {
        MemberLake.Member ben = lakes.addSignedIn("Ben");
        String phone = addPhone(ben);
        assertEquals(200, report("main", phone).statusCode());
        long move;
        try (var lock = new TableLock(lakes.get("us").database())) {
            move = lakes.queueMove(ben.id(), "us");
            lock.awaitLoad();
            HttpResponse<String> paused = report("main", phone);
            assertEquals(503, paused.statusCode());
            assertTrue(paused.headers().firstValue("Retry-After").isPresent());
            json(200, send("main", ben.token(), "GET", "/api/summary", ""));
            assertOnlyTheTargetCanDownload(ben.id());

            json(200, lakes.administer("DELETE", "/api/shards/moves/" + move, ""));
            assertEquals(200, report("main", phone).statusCode());
        }

        lakes.awaitStep(move, "aborted");
        assertEquals("main", findShard(ben.id()));
        assertEquals(200, report("us", phone).statusCode());
    }

    private static void assertOnlyTheTargetCanDownload(int account) {
        String epoch =
                lakes.coordinator().database().queryText("select move_epoch from account where shard_key = " + account);
        for (String shard : List.of("eu", "us")) {
            HttpResponse<String> response = new LakeHttp(lakes.coordinator())
                    .send(lakes.coordinator()
                            .request("/api/shards/peer/copies/" + account + "/originals?epoch=" + epoch)
                            .header("Lake-Shard-Key", lakes.createKey(shard)));
            assertEquals(shard.equals("us") ? 200 : 409, response.statusCode(), response::body);
        }
    }

    @Test
    @Order(4)
    void whatCannotMoveIsRefusedBeforeTheFenceWithItsCause() throws Exception {
        int carl = lakes.addSignedIn("Carl").id();
        TestDatabase source = lakes.coordinator().database();
        TestDatabase target = lakes.get("eu").database();

        target.execute("alter table stay add column mine int");
        assertRefused(409, "schema-differs", "tables on main and eu differ", carl);
        target.execute("alter table stay drop column mine");

        Path huge =
                Files.createDirectories(folder.resolve("main/uploads/" + carl)).resolve("0".repeat(64));
        try (var sparse = new RandomAccessFile(huge.toFile(), "rw")) {
            sparse.setLength(folder.toFile().getUsableSpace() + (10L << 30));
        }
        assertRefused(507, "disk-full", "The shard eu needs", carl);
        Files.writeString(huge, "Not what its name says.");
        JsonObject failed = lakes.awaitStep(lakes.queueMove(carl, "us"), "failed");
        assertTrue(failed.getString("problem").contains("is damaged on main"), failed::encode);
        assertFalse(failed.getJsonObject("history").containsKey("fence"));
        Files.delete(huge);

        String file = Takeout.file(folder.resolve("by-path.json"), Takeout.records(0, 20))
                .toString();
        JsonObject started = json(
                202,
                new LakeHttp(lakes.coordinator())
                        .send(new MemberLake(lakes.coordinator())
                                .request(
                                        lakes.coordinator().localKey(),
                                        "POST",
                                        "/api/imports",
                                        JsonObject.of("paths", List.of(file), "keep", false)
                                                .encode())
                                .header("Lake-Account", "" + carl)));
        String ofImport = " where id = '" + started.getString("id") + "'";
        Await.until(
                "the import has ended",
                () -> source.queryText("select status from import" + ofImport).equals("done"));
        source.execute("insert into import select (jsonb_populate_record(import, jsonb_build_object('id', '"
                + UUID.randomUUID() + "', 'status', 'running', 'place', 'another host'))).* from import" + ofImport);
        assertRefused(409, "import-running", "running or paused", carl);
        source.execute("delete from import where place = 'another host'");
        assertRefused(409, "server-files", file, carl);

        String anyway = JsonObject.of("account", carl, "shard", "eu", "leaveServerFiles", true)
                .encode();
        long move = json(202, lakes.administer("POST", "/api/shards/moves", anyway))
                .getJsonArray("moves")
                .getJsonObject(0)
                .getLong("id");
        lakes.awaitStep(move, "cleanup", "done");
        assertEquals(
                "20 moved",
                target.queryText("select (select sum(n) from block where shard_key = " + carl
                        + ") || ' ' || place from import" + ofImport));
    }

    @Test
    @Order(5)
    void aTargetThatFailsOrAltersRowsLeavesTheAccountWritableAtItsSource() {
        MemberLake.Member dora = lakes.addSignedIn("Dora");
        String phone = addPhone(dora);
        TestDatabase target = lakes.get("us").database();
        String define = "create or replace function spoil() returns trigger language plpgsql as $$ begin %s; end $$;";
        target.execute(define.formatted("raise disk_full")
                + "create trigger spoil before insert on live_device for each row execute function spoil()");

        JsonObject full = lakes.awaitStep(lakes.queueMove(dora.id(), "us"), "failed");
        assertTrue(full.getString("problem").contains("out of disk space"), full::encode);
        assertEquals(200, report("main", phone).statusCode());

        target.execute(define.formatted("new.name = 'Other'; return new"));
        MemberLake.Member emil = lakes.addSignedIn("Emil");
        String emilsPhone = addPhone(emil);
        long move = lakes.queueMove(emil.id(), "us");
        lakes.awaitMove(
                move, one -> String.valueOf(one.getValue("problem")).contains("live_device have another checksum"));
        json(200, lakes.administer("DELETE", "/api/shards/moves", ""));
        target.execute("drop trigger spoil on live_device");
        assertEquals(200, report("main", emilsPhone).statusCode());
    }

    @Test
    @Order(5)
    void aClaimFromBeforeTheClockWasSetBackDelaysNoMove() {
        TestDatabase coordinator = lakes.coordinator().database();
        int finn = lakes.addSignedIn("Finn").id();
        coordinator.execute(
                "insert into shard_move (batch, account, source, target, reason, leave_files, bytes, history, runner, due)"
                        + " values (99, " + finn
                        + ", 'main', 'us', 'move', false, 0, jsonb_build_object('queued', now()), gen_random_uuid(), now() + interval '1 hour')");

        lakes.move(finn, "us");

        assertEquals("us", findShard(finn));
    }

    @Test
    @Order(6)
    @Tag("slow")
    void aMoveSoonAfterAnAbortWaitsForTheTargetToDeleteItsCopy() throws Exception {
        int gina = lakes.addSignedIn("Gina").id();
        try (var lock = new TableLock(lakes.get("us").database())) {
            long move = lakes.queueMove(gina, "us");
            lakes.awaitStep(move, "rows"); // the deletion of an earlier copy can wait for the lock too
            lock.awaitLoad();
            json(200, lakes.administer("DELETE", "/api/shards/moves/" + move, ""));
        }
        Await.until("the target deletes its copy", () -> readFence("us", gina).equals("gone"));

        lakes.move(gina, "us");

        assertEquals("us", findShard(gina));
    }

    @Test
    @Order(6)
    void badRequestsAreRefused() {
        assertEquals("account-is-administrator", problem(409, lakes.requestMove(1, "eu")));
        assertEquals("account-unknown", problem(404, lakes.requestMove(999, "eu")));
        assertEquals("shard-unknown", problem(404, lakes.requestMove(2, "asia")));
        for (String body :
                List.of("{}", "{'rebalance':false}", "{'account':'Anna','shard':'eu'}", "{'drain':'eu','account':2}")) {
            assertEquals(
                    "body-malformed",
                    problem(400, lakes.administer("POST", "/api/shards/moves", body.replace('\'', '"'))));
        }
        assertEquals("body-malformed", problem(400, lakes.administer("GET", "/api/shards/plan?shard=eu", "")));
        assertEquals("shard-in-strategy", problem(409, lakes.administer("GET", "/api/shards/plan?drain=main", "")));
        assertEquals("move-unknown", problem(404, lakes.administer("DELETE", "/api/shards/moves/999", "")));
        assertEquals(
                "coordinator-needed", problem(409, send("eu", lakes.get("eu").token(), "GET", "/api/shards/plan", "")));
    }

    @Test
    @Order(7)
    @Tag("slow")
    void theSourceKeepsNothing() throws Throwable {
        lakes.awaitStep(annasMove, "done");

        TestDatabase source = lakes.coordinator().database();
        Map<String, String> rest = RestorableMember.checksums(source, "shard_key = 2");
        rest.values().removeIf(table -> table.startsWith("0 rows"));
        assertEquals(Set.of("account"), rest.keySet());
        assertEquals("0", source.queryText("select num_nonnulls(name, token_hash) from account where shard_key = 2"));
        assertTrue(Files.notExists(folder.resolve("main/uploads/2")));
        assertTrue(Files.notExists(folder.resolve("main/search/2")));
        asAnna("main", anna::assertIntact);
    }

    @Test
    @Order(8)
    void aMovedImportCanBeRereadAndUndone() throws Throwable {
        asAnna("main", lake -> {
            lakes.get("eu")
                    .database()
                    .execute("update reading set reader_version = reader_version - 1 where shard_key = 2");
            JsonObject reread =
                    json(202, new LakeHttp(lake).post("/api/imports/" + anna.importId + "/reread", new JsonObject()));
            assertEquals("done", lake.awaitEnd(reread.getString("id")).getString("status"));
            assertEquals(RestorableMember.POINTS, lake.client.summary().getLong("fixes"));
            lake.client.undo(reread.getString("id"));
            assertEquals(0, lake.client.summary().getLong("fixes"));
        });
    }

    @Test
    @Order(9)
    @Tag("slow")
    void drainingEmptiesAShardAndAnAccountCanReturn() {
        String phone = addPhone(anna.member);
        assertEquals(200, report("main", phone).statusCode());
        lakes.setStrategy("{'kind':'hash'}");
        lakes.awaitStep(lakes.move(anna.member.id(), "main"), "done");
        assertEquals(200, report("main", phone).statusCode());
        Await.until(
                "both points are shown",
                () -> json(200, send("main", anna.member.token(), "GET", "/api/summary", ""))
                                .getLong("fixes")
                        == 2);

        JsonObject queued = json(202, lakes.administer("POST", "/api/shards/moves", "{\"drain\":\"eu\"}"));
        assertEquals(List.of(), queued.getJsonArray("skipped").getList());
        assertEquals("Carl", queued.getJsonArray("moves").getJsonObject(0).getString("name"));
        lakes.awaitStep(queued.getJsonArray("moves").getJsonObject(0).getLong("id"), "done");
        json(200, lakes.administer("DELETE", "/api/shards/eu", ""));
        assertEquals("gone", readFence("us", 3), "what the aborted move had copied");
    }
}
