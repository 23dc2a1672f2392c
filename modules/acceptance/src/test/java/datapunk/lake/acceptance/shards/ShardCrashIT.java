package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.ServingLake;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.app.client.ShardClient;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.BreakingProxy;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two server processes that are killed, frozen or cut off from their database. */
@Tag("slow")
@Tag("integrity")
class ShardCrashIT {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int MAIN = 0;
    private static final int EU = 1;

    @TempDir
    Path folder;

    private final List<TestDatabase> databases = new ArrayList<>();
    private final List<BreakingProxy> databaseLinks = new ArrayList<>();
    private final List<LakeProgram> programs = new ArrayList<>();
    private final List<ServingLake> servers = new CopyOnWriteArrayList<>();
    private final AtomicInteger seconds = new AtomicInteger(1_700_000_000);

    @BeforeEach
    void start() throws IOException {
        for (String name : List.of("main", "eu")) {
            TestDatabase database = LakeUnderTest.newDatabase();
            var link = new BreakingProxy(database.port());
            String url = database.url()
                    .replace(":" + database.port(), ":" + URI.create(link.url()).getPort());
            databases.add(database);
            databaseLinks.add(link);
            programs.add(new LakeProgram(folder.resolve(name), url).withVariable("LAKE_PORT", "" + FreePorts.one()));
            servers.add(programs.getLast().up());
        }
        var coordinator = new ShardClient(servers.get(MAIN).client());
        String key = new ShardClient(servers.get(EU).client()).createKey();
        coordinator.add(JsonObject.of("name", "eu", "url", address(EU), "key", key));
        coordinator.setStrategy(
                JsonObject.of("kind", "range", "ranges", JsonArray.of(JsonObject.of("shard", "eu", "from", 1))));
    }

    @AfterEach
    void stop() throws IOException {
        programs.forEach(LakeProgram::close);
        for (BreakingProxy link : databaseLinks) {
            link.close();
        }
    }

    private String address(int lake) {
        return "http://127.0.0.1:" + servers.get(lake).runningProcess().port();
    }

    /** Empty if the lake at that address does not answer. */
    private Optional<HttpResponse<String>> post(int lake, String secret, String path, JsonObject body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address(lake) + path))
                .header("Authorization", "Bearer " + secret)
                .timeout(Await.GUARD)
                .POST(HttpRequest.BodyPublishers.ofString(body.encode()))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(Optional::of)
                .exceptionally(_ -> Optional.empty())
                .join();
    }

    private Optional<HttpResponse<String>> addMember(String name) {
        return post(MAIN, servers.get(MAIN).runningProcess().key(), "/api/accounts", JsonObject.of("name", name));
    }

    private List<String> addPhones(int count) {
        JsonObject code = JsonObject.of(
                "token", MemberLake.code(json(201, addMember("Anna").orElseThrow())));
        String token =
                json(200, post(EU, "", "/api/session", code).orElseThrow()).getString("token");
        return IntStream.range(0, count)
                .mapToObj(i ->
                        post(EU, token, "/api/live/devices", JsonObject.of("name", "Phone " + i, "app", "owntracks")))
                .map(added -> json(201, added.orElseThrow()).getString("key"))
                .toList();
    }

    /** The status of a position that is sent through the coordinator; 0 without an answer. */
    private int report(String key, int time) {
        JsonObject position = JsonObject.of("_type", "location", "lat", 52.5, "lon", 13.4, "tst", time);
        return post(MAIN, key, "/pub", position).map(HttpResponse::statusCode).orElse(0);
    }

    @Test
    void killsOnEitherSideLoseNoPointAndDuplicateNoMember() {
        String phone = addPhones(1).getFirst();
        Set<Integer> statuses = ConcurrentHashMap.newKeySet();
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        var members = new AtomicInteger();
        var running = new AtomicBoolean(true);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var sending = CompletableFuture.runAsync(
                    () -> {
                        while (running.get()) {
                            int time = seconds.addAndGet(10);
                            Await.until("the point is stored", () -> {
                                int status = report(phone, time);
                                statuses.add(status);
                                return status == 200;
                            });
                            acknowledged.add("" + time);
                        }
                    },
                    threads);
            var adding = CompletableFuture.runAsync(
                    () -> {
                        while (running.get()) {
                            String name = "Member " + members.incrementAndGet();
                            Await.until(
                                    name + " exists",
                                    () -> Set.of(201, 409)
                                            .contains(addMember(name)
                                                    .map(HttpResponse::statusCode)
                                                    .orElse(0)));
                        }
                    },
                    threads);
            try {
                var random = new Random(54);
                for (int round = 0; round < 8; round++) {
                    int before = members.get();
                    Await.until("more members", () -> members.get() > before + 3);
                    servers.get(round % 2).killAfter(random.nextInt(200));
                    servers.set(round % 2, programs.get(round % 2).up());
                }
            } finally {
                running.set(false);
            }
            sending.join();
            adding.join();
        }
        assertEquals(Set.of(0, 200, 503), statuses);
        String names = "select count(*) || ' ' || count(distinct name) from account where name like 'Member %'";
        assertEquals(members + " " + members, databases.get(EU).queryText(names));
        assertEquals("0 0", databases.get(MAIN).queryText(names));
        assertEquals("" + (members.get() + 1), databases.get(MAIN).queryText("select count(*) from shard_account"));
        Await.until(
                "all points are compacted",
                () -> databases.get(EU).queryText("select count(*) from fix").equals("" + acknowledged.size()));
    }

    private void assertLargeBodiesAreRefusedInsteadOfBuffered(String key) {
        HttpRequest large = HttpRequest.newBuilder(URI.create(address(MAIN) + "/in/" + key))
                .timeout(Await.GUARD)
                .POST(HttpRequest.BodyPublishers.ofString(" ".repeat(20_000)))
                .build();
        List<CompletableFuture<HttpResponse<String>>> responses = Stream.generate(
                        () -> HTTP.sendAsync(large, HttpResponse.BodyHandlers.ofString()))
                .limit(100)
                .toList();
        Set<String> codes = responses.stream()
                .map(response -> MemberLake.problem(503, response.join()))
                .collect(Collectors.toSet());
        assertEquals(Set.of("shards-busy", "shard-unreachable"), codes);
    }

    @Test
    void aFrozenShardOrALostDatabaseGives503AndOnlyForItsOwnAccounts() {
        List<String> phones = addPhones(4);
        assertEquals(200, report(phones.get(0), seconds.addAndGet(10)));
        String pid = "" + servers.get(EU).process().pid();
        assertTrue(Shell.run(List.of("kill", "-STOP", pid)).ok());
        assertEquals(503, report(phones.get(0), seconds.addAndGet(10)));
        assertEquals(503, report(phones.get(1), seconds.addAndGet(10)));
        assertLargeBodiesAreRefusedInsteadOfBuffered(phones.get(0));
        assertTrue(Shell.run(List.of("kill", "-CONT", pid)).ok());
        Await.until("the shard is back", () -> report(phones.get(0), seconds.addAndGet(10)) == 200);

        databaseLinks.get(EU).breakRequestsAfter(0);
        assertEquals(503, report(phones.get(0), seconds.addAndGet(10)));
        assertEquals(503, report(phones.get(2), seconds.addAndGet(10)));
        databaseLinks.get(EU).repair();
        Await.until("its database is back", () -> report(phones.get(2), seconds.addAndGet(10)) == 200);

        databaseLinks.get(MAIN).breakRequestsAfter(0);
        assertEquals(200, report(phones.get(3), seconds.addAndGet(10)));
    }
}
