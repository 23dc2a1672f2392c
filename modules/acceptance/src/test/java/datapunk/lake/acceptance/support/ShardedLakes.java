package datapunk.lake.acceptance.support;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Lakes in this JVM that keep their addresses across restarts. The first is the coordinator, named {@code main}. */
public final class ShardedLakes implements AutoCloseable {
    private final Path folder;
    private final Map<String, LakeUnderTest> lakes = new LinkedHashMap<>();
    private final Set<String> stopped = new HashSet<>();

    /** Starts the coordinator, and joins a lake for each name. */
    public ShardedLakes(Path folder, String... others) {
        this(folder, Map.of(), others);
    }

    /** The same, with the coordinator's settings in these environment variables. */
    public ShardedLakes(Path folder, Map<String, String> variables, String... others) {
        this.folder = folder;
        startStandalone("main", variables);
        for (String name : others) {
            startStandalone(name);
            json(201, join(name));
        }
    }

    /** Starts a lake that is no shard yet. */
    public LakeUnderTest startStandalone(String name) {
        return startStandalone(name, Map.of());
    }

    /** The same, with the settings in these environment variables. */
    public LakeUnderTest startStandalone(String name, Map<String, String> variables) {
        var settings = new HashMap<>(variables);
        settings.putIfAbsent("LAKE_PORT", Integer.toString(FreePorts.one()));
        lakes.put(name, LakeUnderTest.withSettings(LakeUnderTest.newDatabase(), folder.resolve(name), settings));
        return get(name);
    }

    public LakeUnderTest get(String name) {
        return lakes.get(name);
    }

    public LakeUnderTest coordinator() {
        return get("main");
    }

    /** Runs what {@code shard key} does on a lake. */
    public String createKey(String name) {
        LakeUnderTest lake = get(name);
        return json(
                        200,
                        new LakeHttp(lake)
                                .send(lake.request("/api/shards/key").POST(HttpRequest.BodyPublishers.noBody())))
                .getString("key");
    }

    /** Asks the coordinator to add a lake. */
    public HttpResponse<String> join(String name) {
        return administer(
                "POST",
                "/api/shards",
                JsonObject.of("name", name, "url", get(name).url(), "key", createKey(name))
                        .encode());
    }

    /** A request of the coordinator's administrator. */
    public HttpResponse<String> administer(String method, String path, String body) {
        return new MemberLake(coordinator()).send(coordinator().token(), method, path, body);
    }

    /** Sets the strategy. Single quotes stand for double ones. */
    public void setStrategy(String strategy) {
        json(200, administer("PUT", "/api/shards/strategy", strategy.replace('\'', '"')));
    }

    /** Places all new accounts on one shard. */
    public void placeOn(String shard) {
        setStrategy("{'kind':'range','ranges':[{'shard':'" + shard + "','from':1}]}");
    }

    /** Adds a member, and returns the account and its invitation. */
    public JsonObject add(String name) {
        return new MemberLake(coordinator()).add(name);
    }

    /** Adds a member who accepts the invitation at the own shard. */
    public MemberLake.Member addSignedIn(String name) {
        JsonObject added = add(name);
        var home = new MemberLake(get(added.getJsonObject("account").getString("shard")));
        JsonObject signedIn = json(200, home.signIn(MemberLake.code(added)));
        return new MemberLake.Member(MemberLake.id(added), signedIn.getString("secret"), signedIn.getString("token"));
    }

    /** Asks the coordinator to move an account. */
    public HttpResponse<String> requestMove(int account, String shard) {
        return administer(
                "POST",
                "/api/shards/moves",
                JsonObject.of("account", account, "shard", shard).encode());
    }

    /** Queues a move, and returns its ID. */
    public long queueMove(int account, String shard) {
        return json(202, requestMove(account, shard))
                .getJsonArray("moves")
                .getJsonObject(0)
                .getLong("id");
    }

    /** Waits until a move meets a condition, and returns it. */
    public JsonObject awaitMove(long id, Predicate<JsonObject> condition) {
        return Await.value(
                "move " + id + " has got further",
                () -> json(200, administer("GET", "/api/shards/moves", "")).getJsonArray("moves").stream()
                        .map(JsonObject.class::cast)
                        .filter(move -> move.getLong("id") == id)
                        .filter(condition)
                        .findAny());
    }

    /** Waits until a move has reached one of these steps, and fails if it has ended otherwise. */
    public JsonObject awaitStep(long id, String... steps) {
        JsonObject move = awaitMove(
                id, one -> List.of(steps).contains(one.getString("step")) || one.getValue("finished") != null);
        assertTrue(List.of(steps).contains(move.getString("step")), move::encode);
        return move;
    }

    /** Moves an account, without waiting for the clean-up. Returns the move's ID. */
    public long move(int account, String shard) {
        return awaitStep(queueMove(account, shard), "cleanup", "done").getLong("id");
    }

    public void stop(String name) {
        if (stopped.add(name)) {
            get(name).close();
        }
    }

    public void restart(String name) {
        stop(name);
        get(name).start();
        stopped.remove(name);
    }

    @Override
    public void close() {
        lakes.keySet().forEach(this::stop);
    }
}
