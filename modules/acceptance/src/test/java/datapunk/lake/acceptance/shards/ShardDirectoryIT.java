package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShardedLakes;
import datapunk.lake.testkit.FreePorts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three lakes become shards, get members, lose their memory in turn, and part again. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("integrity")
class ShardDirectoryIT {
    @TempDir
    static Path folder;

    private static ShardedLakes lakes;
    private static MemberLake main;

    @BeforeAll
    static void start() {
        lakes = new ShardedLakes(folder);
        lakes.startStandalone("eu");
        lakes.startStandalone("us");
        main = new MemberLake(lakes.coordinator());
    }

    @AfterAll
    static void stop() {
        lakes.close();
    }

    private static JsonObject status(String lake) {
        return new LakeHttp(lakes.get(lake)).json("/api/shards");
    }

    private static List<String> listShards(String lake) {
        return status(lake).getJsonArray("shards").stream()
                .map(shard -> ((JsonObject) shard).getString("name"))
                .toList();
    }

    private static List<String> listMembers() {
        return new LakeHttp(lakes.coordinator())
                .json("/api/accounts").getJsonArray("accounts").stream()
                        .map(JsonObject.class::cast)
                        .skip(1)
                        .map(one -> one.getString("name") + "@" + one.getString("shard") + ":" + one.getString("state"))
                        .toList();
    }

    private static HttpResponse<String> addShard(String name, String url, String key) {
        return lakes.administer(
                "POST",
                "/api/shards",
                JsonObject.of("name", name, "url", url, "key", key).encode());
    }

    private static HttpResponse<String> addMember(String name, String home) {
        return main.post("/api/accounts", ("{'name':'" + name + "','home':" + home + "}").replace('\'', '"'));
    }

    private static void assertRefused(int status, String cause, HttpResponse<String> response) {
        assertTrue(json(status, response).getString("detail").contains(cause), response.body());
    }

    @Test
    @Order(1)
    void aLakeThatCannotJoinIsRefusedWithTheCauseAndNothingChanges() throws IOException {
        LakeUnderTest eu = lakes.get("eu");
        String stale = lakes.createKey("eu");
        String key = lakes.createKey("eu");
        assertRefused(409, "does not accept this key", addShard("eu", eu.url(), stale));
        assertRefused(409, "not a shard's key", addShard("eu", eu.url(), eu.token()));
        assertRefused(409, "own key", addShard("eu", lakes.coordinator().url(), lakes.createKey("main")));
        assertRefused(409, "already has that name", addShard("main", eu.url(), key));
        assertRefused(400, "need HTTPS", addShard("eu", "http://eu.invalid", key));
        assertRefused(400, "without a path", addShard("eu", eu.url() + "/lake", key));
        assertRefused(400, "lowercase", addShard("E U", eu.url(), key));
        assertRefused(409, "cannot reach the coordinator", addShard("eu", "https://eu.invalid", key));
        String closed = "http://127.0.0.1:" + FreePorts.one();
        assertRefused(503, "is unreachable", addShard("eu", closed, key));
        JsonObject elsewhere = JsonObject.of("name", "eu", "url", eu.url(), "key", key, "coordinatorUrl", closed);
        assertRefused(409, "cannot reach its coordinator", lakes.administer("POST", "/api/shards", elsewhere.encode()));
        assertRefused(409, "has none", addMember("Anna", "{'country':'DE'}"));
        assertAnotherSchemaIsRefused(key);

        eu.createAccount();
        assertRefused(409, "has members (1)", addShard("eu", eu.url(), key));
        HttpRequest.Builder accounts = eu.request("/api/shards/peer/accounts").header("Lake-Shard-Key", key);
        assertEquals("shard-key-forbidden", problem(403, new LakeHttp(eu).send(accounts)));
        for (String lake : List.of("main", "eu")) {
            assertEquals("standalone", status(lake).getString("role"));
        }
        eu.database()
                .execute(
                        "update account set shard_key = 7, name = null, token_hash = null, disabled = true, deleted = now() where shard_key = 2");
    }

    /** The server gives a real lake's answer, but with the next schema version. */
    private static void assertAnotherSchemaIsRefused(String key) throws IOException {
        LakeUnderTest eu = lakes.get("eu");
        JsonObject facts = json(
                200, new LakeHttp(eu).send(eu.request("/api/shards/peer/status").header("Lake-Shard-Key", key)));
        int newer = facts.getInteger("schema") + 1;
        byte[] body = facts.put("schema", newer).toBuffer().getBytes();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/shards/peer/status", exchange -> {
            exchange.getResponseHeaders().add("Lake-Shard", "accepted");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            assertRefused(
                    409,
                    "schema version " + newer,
                    addShard("eu", "http://127.0.0.1:" + server.getAddress().getPort(), key));
        } finally {
            server.stop(0);
        }
    }

    @Test
    @Order(2)
    void joiningCanBeRepeatedAndKeepsEarlierMembers() {
        main.join("Early");
        json(201, lakes.join("eu"));
        String before = lakes.coordinator().database().queryText("select document::text from shard_state");
        json(201, lakes.join("us"));
        // The coordinator dies after the lake has joined, but before it has recorded that.
        lakes.coordinator()
                .database()
                .execute("update shard_state set revision = revision + 1, document = '" + before + "'");
        assertEquals(List.of("main", "eu"), listShards("main"));
        json(201, lakes.join("us"));
        JsonObject status = json(201, lakes.join("us"));

        assertEquals(
                Set.of("main", "eu", "us"),
                status.getJsonObject("strategy").getJsonObject("buckets").fieldNames());
        for (String lake : List.of("main", "eu", "us")) {
            assertEquals(List.of("main", "eu", "us"), listShards(lake));
            assertEquals(lake, status(lake).getString("name"));
            assertTrue(!status(lake).encode().contains("unreachable")
                    && !status(lake).encode().contains("lake_shard_"));
        }
        assertEquals(List.of("Early@main:active"), listMembers());
        lakes.placeOn("us");
        assertEquals("name-taken", problem(409, addMember("EARLY", "null")));
        assertEquals("name-taken", problem(409, addMember("Owner", "null")));
        assertEquals(
                "coordinator-needed",
                problem(409, new MemberLake(lakes.get("eu")).post("/api/accounts", "{\"name\":\"Eve\"}")));
    }

    @Test
    @Order(3)
    void theStrategyPicksTheShardAndARefusedOneChangesNothing() {
        lakes.setStrategy(
                "{'kind':'region','regions':[{'shard':'eu','countries':['DE']},{'shard':'us','area':{'type':'Polygon','coordinates':[[[-125,33],[-114,33],[-114,42],[-125,33]]]}}]}");
        JsonObject strategy = status("main").getJsonObject("strategy");
        String overlapping =
                "{\"kind\":\"range\",\"ranges\":[{\"shard\":\"eu\",\"from\":1},{\"shard\":\"us\",\"from\":9}]}";
        assertRefused(400, "overlap", lakes.administer("PUT", "/api/shards/strategy", overlapping));
        assertRefused(409, "needs a home", addMember("Anna", "null"));
        assertRefused(409, "No region contains the home JP", addMember("Anna", "{'country':'JP'}"));
        assertRefused(400, "not a country", addMember("Anna", "{'country':'XX'}"));
        assertRefused(400, "A home is", addMember("Anna", "{'lat':91,'lon':0}"));
        assertRefused(409, "Change the strategy first", lakes.administer("DELETE", "/api/shards/us", ""));
        assertEquals(strategy, status("main").getJsonObject("strategy"));
        assertEquals(List.of("Early@main:active"), listMembers());

        JsonObject anna = json(201, addMember("Anna", "{'country':'de'}"));
        json(201, addMember("Ben", "{'lat':34.05,'lon':-118.24}"));
        assertTrue(MemberLake.id(anna) > 7, "A number that a shard has used is not issued again.");
        assertEquals(
                lakes.get("eu").url() + "/#invitation=" + MemberLake.code(anna),
                anna.getJsonObject("invitation").getString("url"));
        assertEquals(List.of("Early@main:active", "Anna@eu:invited", "Ben@us:invited"), listMembers());
        assertRefused(409, "holds accounts (1)", lakes.administer("DELETE", "/api/shards/eu", ""));
        HttpRequest.Builder forAnna = lakes.coordinator().request("/api/points").header("Lake-Account", "anna");
        assertRefused(404, "Anna is on the shard eu", new LakeHttp(lakes.coordinator()).send(forAnna));
    }

    @Test
    @Order(4)
    void anInterruptedAdditionIsFinishedByARepeatAndBlocksNobodyElse() {
        lakes.stop("us");
        assertEquals("shard-unreachable", problem(503, addMember("Carl", "{'lat':34,'lon':-118}")));
        json(201, addMember("Dora", "{'country':'DE'}"));
        assertEquals(
                List.of("Ben@us:unreachable", "Carl@us:pending", "Dora@eu:invited"),
                listMembers().subList(2, 5));
        assertRefused(409, "holds accounts (1)", lakes.administer("DELETE", "/api/shards/us", ""));
        assertRefused(409, "was interrupted", addMember("Carl", "{'country':'DE'}"));
        lakes.restart("us");
        int carl = MemberLake.id(json(201, addMember("Carl", "{'lat':34,'lon':-118}")));

        // The coordinator dies after the shard has created the account.
        lakes.coordinator().database().execute("update shard_account set pending = true where name = 'Carl'");
        JsonObject again = json(201, addMember("Carl", "{'lat':34,'lon':-118}"));
        assertEquals(carl, MemberLake.id(again));
        json(200, new MemberLake(lakes.get("us")).signIn(MemberLake.code(again)));
        lakes.coordinator().database().execute("update shard_account set pending = true where name = 'Carl'");
        assertEquals("name-taken", problem(409, addMember("Carl", "{'lat':34,'lon':-118}")));
        assertEquals(
                List.of("Ben@us:invited", "Carl@us:active", "Dora@eu:invited"),
                listMembers().subList(2, 5));
    }

    @Test
    @Order(5)
    void numbersStayUniqueUnderConcurrencyAndAfterTheCoordinatorIsRestored() {
        lakes.setStrategy("{'kind':'hash'}");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 12)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> lakes.add("Member " + i), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        lakes.coordinator()
                .database()
                .execute(
                        "delete from shard_account; update shard_state set revision = 1, document = document || '{\"lastAccount\": 1}'");
        assertEquals(17, listMembers().size());
        lakes.coordinator()
                .database()
                .execute(
                        "delete from shard_account; update shard_state set revision = 0, sharded = false, document = '{}'");
        json(201, lakes.join("eu"));
        json(201, lakes.join("us"));
        assertEquals(17, listMembers().size());
        assertEquals("name-taken", problem(409, addMember("Dora", "null")));
        status("main");
        lakes.add("Late");
        List<Integer> numbers = new ArrayList<>();
        for (String lake : List.of("main", "eu", "us")) {
            String own = lakes.get(lake)
                    .database()
                    .queryText(
                            "select string_agg(shard_key::text, ' ') from account where shard_key > 1 and name is not null");
            assertTrue(own.split(" ").length > 2, own);
            Stream.of(own.split(" ")).map(Integer::valueOf).forEach(numbers::add);
        }
        assertEquals(18, Set.copyOf(numbers).size(), numbers::toString);
    }

    @Test
    @Order(6)
    void theCoordinatorManagesAMemberOfAnotherShardAndEachActionCanBeRepeated() {
        lakes.placeOn("eu");
        MemberLake.Member finn = lakes.addSignedIn("Finn");
        var eu = new MemberLake(lakes.get("eu"));
        String path = "/api/accounts/" + finn.id();
        for (int repeat = 0; repeat < 2; repeat++) {
            json(200, main.post(path + "/disable", ""));
            assertEquals("account-disabled", eu.identify(finn.token()));
        }
        json(200, main.post(path + "/enable", ""));
        assertEquals("Finn", eu.identify(finn.token()));
        json(200, main.post(path + "/reset", ""));
        JsonObject reset = json(200, main.post(path + "/reset", "{\"seconds\": 60}"));
        assertEquals("token-unknown", eu.identify(finn.token()));
        json(200, eu.signIn(MemberLake.code(reset)));
        assertEquals(
                0,
                json(200, lakes.administer("GET", path + "/contents", ""))
                        .getJsonObject("contents")
                        .getInteger("points"));
        assertEquals("account-name-mismatch", problem(400, main.post(path + "/delete", "{\"name\":\"Anna\"}")));
        for (int repeat = 0; repeat < 2; repeat++) {
            assertEquals(
                    "deleting",
                    json(202, main.post(path + "/delete", "{\"name\":\"Finn\"}"))
                            .getJsonObject("account")
                            .getString("state"));
        }
        assertEquals("account-deleting", problem(409, main.post(path + "/enable", "")));
        assertEquals("account-unknown", problem(404, main.post("/api/accounts/999/disable", "")));

        // The last step of the purge, which would wait for ten seconds.
        lakes.get("eu").database().execute("update account set name = null where name = 'Finn'");
        assertTrue(MemberLake.id(lakes.add("Finn")) > finn.id());
        assertEquals(
                "1",
                lakes.coordinator().database().queryText("select count(*) from shard_account where name = 'Finn'"));
    }

    @Test
    @Order(7)
    void anEmptyShardIsRemovedAndLosesItsKeys() {
        lakes.setStrategy("{'kind':'hash'}");
        for (String lake : List.of("eu", "us")) {
            lakes.get(lake)
                    .database()
                    .execute(
                            "update account set name = null, token_hash = null, disabled = true, deleted = now() where shard_key > 1");
        }
        assertRefused(409, "cannot be removed", lakes.administer("DELETE", "/api/shards/main", ""));
        assertRefused(404, "main, eu, us", lakes.administer("DELETE", "/api/shards/asia", ""));
        var us = new MemberLake(lakes.get("us"));
        assertEquals("coordinator-needed", problem(409, us.send(us.lake().token(), "DELETE", "/api/shards/us", "")));
        String key = lakes.createKey("eu");
        json(200, lakes.administer("DELETE", "/api/shards/eu", ""));
        assertEquals(List.of("main", "us"), listShards("us"));
        assertEquals("standalone", status("eu").getString("role"));
        assertRefused(
                409, "does not accept this key", addShard("eu", lakes.get("eu").url(), key));

        listMembers();
        lakes.stop("us");
        assertEquals(
                "standalone",
                json(200, lakes.administer("DELETE", "/api/shards/us", "")).getString("role"));
        lakes.restart("us");
        assertEquals(
                "standalone",
                json(200, us.send(us.lake().token(), "DELETE", "/api/shards/us", ""))
                        .getString("role"));
        assertEquals(null, main.add("Alone").getJsonObject("account").getString("shard"));
    }
}
