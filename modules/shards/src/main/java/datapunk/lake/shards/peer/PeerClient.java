package datapunk.lake.shards.peer;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.edge.outbound.ShardConnections;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardList;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/** Calls the routes of other shards. A shard's refusal keeps its code; anything else is {@code shard-unreachable}. */
public final class PeerClient {
    /** The fault for a lake that answers, but does not know the key. */
    public static final String KEY_REFUSED = "shard-key-refused";

    /** For what a healthy shard answers at once. */
    public static final Duration QUICK = Duration.ofSeconds(4);

    /** For what includes a commit or a count. */
    public static final Duration SLOW = Duration.ofSeconds(15);

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int SERVER_ERROR = 500;

    private final ShardConnections connections;

    /** A client with these connections. */
    public PeerClient(ShardConnections connections) {
        this.connections = connections;
    }

    /** Reads a shard's facts. */
    public Future<ShardFacts> describe(Shard shard) {
        return call(shard, HttpMethod.GET, "/status", new JsonObject(), QUICK).map(ShardFacts::parse);
    }

    /** Sends a shard its copy of the coordinator's list. */
    public Future<JsonObject> sendList(ShardList list, Shard shard, Duration timeout) {
        return call(shard, HttpMethod.PUT, "/list", list.copyFor(shard).toJson(), timeout);
    }

    /** Succeeds if a lake answers at the shard's address, whether or not it knows the key. */
    public Future<Void> checkAddress(Shard shard) {
        return describe(shard)
                .<Void>mapEmpty()
                .recover(error -> hasCode(error, KEY_REFUSED) ? Future.succeededFuture() : Future.failedFuture(error));
    }

    /** Whether an error is the fault with this code. */
    public static boolean hasCode(Throwable error, String code) {
        return error instanceof FaultException known && known.fault().code().equals(code);
    }

    /**
     * Sends a request.
     *
     * @param path after {@link Peers#PATH}
     */
    public Future<JsonObject> call(Shard shard, HttpMethod method, String path, JsonObject body, Duration timeout) {
        return connections
                .open(shard.toPeer(false), method, Peers.PATH + path)
                .compose(request -> send(request, body)
                        .compose(response -> response.body().map(content -> read(shard, response, content)))
                        .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .onFailure(error -> {
                            if (error instanceof TimeoutException) {
                                request.reset();
                            }
                        }))
                .recover(error -> Future.failedFuture(
                        error instanceof FaultException ? error : unreachable(shard, explain(error))));
    }

    /**
     * Sends a request whose response may be long. Reading it fails with {@code shard-unreachable} too.
     *
     * @param patience how long the shard may send nothing
     */
    public Future<InputStream> stream(Shard shard, HttpMethod method, String path, JsonObject body, Duration patience) {
        Function<Throwable, FaultException> toFault =
                error -> error instanceof FaultException known ? known : unreachable(shard, explain(error));
        return connections
                .open(shard.toPeer(false), method, Peers.PATH + path)
                .compose(request -> send(request, body)
                        .<InputStream>compose(response ->
                                response.statusCode() == OK && ShardConnections.isFromShard(response)
                                        ? Future.succeededFuture(new ResponseInput(response, patience, toFault))
                                        : response.body().map(problem -> {
                                            read(shard, response, problem);
                                            throw unreachable(shard, "Its response is not understood.");
                                        }))
                        .timeout(patience.toMillis(), TimeUnit.MILLISECONDS)
                        .onFailure(_ -> request.reset()))
                .recover(error -> Future.failedFuture(toFault.apply(error)));
    }

    private static Future<HttpClientResponse> send(HttpClientRequest request, JsonObject body) {
        request.exceptionHandler(_ -> {}); // the response fails too
        return body.isEmpty() ? request.send() : request.send(body.toBuffer());
    }

    private static JsonObject read(Shard shard, HttpClientResponse response, Buffer content) {
        int status = response.statusCode();
        JsonObject json;
        try {
            json = new JsonObject(content);
        } catch (DecodeException _) {
            json = new JsonObject();
        }
        if (!ShardConnections.isFromShard(response)) {
            throw "shard-key-unknown".equals(json.getValue("code"))
                    ? Fault.outside(
                                    KEY_REFUSED,
                                    "The lake at " + shard.url() + " does not accept the key for " + shard.name() + ".")
                            .exception()
                    : unreachable(
                            shard,
                            "It responded with status " + status
                                    + (status >= SERVER_ERROR
                                            ? ". Is the lake behind its proxy running?"
                                            : ", but not as a shard. Is it a lake of this version?"));
        }
        if (status >= SERVER_ERROR) {
            throw unreachable(shard, json.getString("detail"));
        }
        if (json.getValue("code") instanceof String code) {
            throw new Fault(
                            status == NOT_FOUND ? Fault.Category.MISSING : Fault.Category.USER,
                            code,
                            json.getString("detail"))
                    .exception();
        }
        return json;
    }

    private static String explain(Throwable error) {
        if (error instanceof TimeoutException) {
            return "It did not respond in time.";
        }
        if (error instanceof SSLException) {
            return "TLS failed. Check that its certificate is valid for this name, and set lake.shards.ca for a private certificate authority.";
        }
        if (error instanceof UnknownHostException) {
            return "Its host name cannot be resolved.";
        }
        return error instanceof ConnectException
                ? "The connection failed. Is the lake running?"
                : "The connection was interrupted.";
    }

    private static FaultException unreachable(Shard shard, String cause) {
        return Fault.outside(
                        ShardsApi.UNREACHABLE,
                        "The shard " + shard.name() + " at " + shard.url() + " is unreachable. " + cause)
                .exception();
    }
}
