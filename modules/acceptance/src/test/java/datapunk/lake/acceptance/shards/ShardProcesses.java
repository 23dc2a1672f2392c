package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeProgram.ServingLake;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.app.client.ShardClient;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Lakes as processes of their own, which keep their addresses. The first is the coordinator, named {@code main}. */
final class ShardProcesses implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Path folder;
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    private final Map<String, TestDatabase> databases = new ConcurrentHashMap<>();
    private final Map<String, LakeProgram> programs = new ConcurrentHashMap<>();
    private final Map<String, ServingLake> servers = new ConcurrentHashMap<>();
    private final AtomicInteger seconds = new AtomicInteger(1_700_000_000);

    /** A member with a phone. */
    record Sender(int id, String token, String phone) {}

    /** Starts standalone lakes. */
    ShardProcesses(Path folder, String... names) {
        this.folder = folder;
        for (String name : names) {
            ports.put(name, FreePorts.one());
            useDatabase(name, LakeUnderTest.newDatabase());
            start(name);
        }
    }

    /** Gives a stopped lake another database. */
    void useDatabase(String name, TestDatabase database) {
        databases.put(name, database);
        programs.put(
                name,
                new LakeProgram(folder.resolve(name), database.url()).withVariable("LAKE_PORT", "" + ports.get(name)));
    }

    TestDatabase database(String name) {
        return databases.get(name);
    }

    void start(String name) {
        servers.put(name, programs.get(name).up());
    }

    void kill(String name) {
        servers.get(name).killAfter(0);
    }

    CommandResult run(String name, String... words) {
        return programs.get(name).run(words);
    }

    CommandResult succeed(String name, String... words) {
        CommandResult result = run(name, words);
        assertEquals(0, result.code(), result::toString);
        return result;
    }

    void join(String name) {
        String key = new ShardClient(servers.get(name).client()).createKey();
        new ShardClient(servers.get("main").client())
                .add(JsonObject.of("name", name, "url", address(name), "key", key));
    }

    private String address(String name) {
        return "http://127.0.0.1:" + ports.get(name);
    }

    /** Empty if the lake does not respond. Single quotes stand for double ones. */
    Optional<HttpResponse<String>> send(String name, String secret, String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address(name) + path))
                .header("Authorization", "Bearer " + secret)
                .timeout(Await.GUARD)
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(Optional::of)
                .exceptionally(_ -> Optional.empty())
                .join();
    }

    /** A request of a lake's administrator. */
    HttpResponse<String> administer(String name, String method, String path, String body) {
        return send(name, servers.get(name).runningProcess().key(), method, path, body)
                .orElseThrow();
    }

    Sender addSender(String name) {
        JsonObject added = json(201, administer("main", "POST", "/api/accounts", "{'name':'" + name + "'}"));
        String token = json(
                        200,
                        send("main", "", "POST", "/api/session", "{'token':'" + MemberLake.code(added) + "'}")
                                .orElseThrow())
                .getString("token");
        JsonObject phone = json(
                201,
                send("main", token, "POST", "/api/live/devices", "{'name':'Phone','app':'owntracks'}")
                        .orElseThrow());
        return new Sender(MemberLake.id(added), token, phone.getString("key"));
    }

    int nextTime() {
        return seconds.addAndGet(10);
    }

    /** The status of a position that is sent to a lake; 0 without a response. */
    int report(String name, Sender sender, int time) {
        return send(
                        name,
                        sender.phone(),
                        "POST",
                        "/pub",
                        "{'_type':'location','lat':52.5,'lon':13.4,'tst':" + time + "}")
                .map(HttpResponse::statusCode)
                .orElse(0);
    }

    void queueMove(Sender sender, String target) {
        Await.until("the move is queued", () -> {
            HttpResponse<String> response = administer(
                    "main", "POST", "/api/shards/moves", "{'account':" + sender.id() + ",'shard':'" + target + "'}");
            assertTrue(Set.of(202, 503).contains(response.statusCode()), response::body);
            return response.statusCode() == 202;
        });
    }

    void awaitStep(Sender sender, String... steps) {
        String query = "select step from shard_move where account = " + sender.id() + " order by id desc limit 1";
        Await.until(
                "the move has reached " + List.of(steps),
                () -> List.of(steps).contains(database("main").queryText(query)));
    }

    /** The fence of an account, or {@code none} or {@code absent}. */
    String readFence(String name, Sender sender) {
        return database(name)
                .queryText("select coalesce(max(coalesce(fence, 'none')), 'absent') from account where shard_key = "
                        + sender.id());
    }

    @Override
    public void close() {
        programs.values().forEach(LakeProgram::close);
    }
}
