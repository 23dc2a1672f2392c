package datapunk.lake.cluster.client;

import datapunk.lake.bus.tls.CachedClientCertificate;
import datapunk.lake.cluster.setup.HostFiles;
import datapunk.lake.cluster.setup.PatroniConfig;
import datapunk.lake.cluster.setup.Secrets;
import datapunk.lake.cluster.setup.Secrets.Password;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.ClusterFile;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Database;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Reaches the services of the cluster that a cluster file describes, with the secrets beside that file. */
public final class ClusterClient implements AutoCloseable {
    /** The time limit of a request that only reads. */
    public static final Duration READ = Duration.ofSeconds(5);

    /** It logs errors that also fail the request. Held here because a logger loses its filter once it is collected. */
    private static final Logger REDIS_LOG = Logger.getLogger("io.vertx.redis.client.impl.RedisConnectionManager");

    static {
        REDIS_LOG.setFilter(entry -> !"Unhandled Error".equals(entry.getMessage()));
    }

    private final AtomicBoolean unused = new AtomicBoolean(true);
    private final Vertx vertx;
    private final Path folder;
    private final ClusterSpec spec;
    private final Secrets secrets;
    private final String authorization;
    private final HttpClient http;

    /** Connects to nothing yet. */
    public ClusterClient(Vertx vertx, Path file) {
        this.vertx = vertx;
        this.spec = ClusterFile.read(file);
        this.folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        this.secrets = Secrets.in(folder);
        if (!Files.exists(secrets.folder())) {
            throw new ClusterException("The cluster in " + file + " has not been set up. Run: "
                    + CommandName.with("cluster init " + file));
        }
        String login = PatroniConfig.API_USER + ":" + secrets.password(Password.PATRONI);
        this.authorization = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
        this.http = vertx.createHttpClient(
                new HttpClientOptions()
                        .setSsl(true)
                        // Patroni ends a body with close_notify and waits for ours, which TLS 1.3 does not send.
                        .setEnabledSecureTransportProtocols(Set.of("TLSv1.2"))
                        .setTrustOptions(trust())
                        .setKeyCertOptions(identity())
                        .setSslHandshakeTimeout(READ.toSeconds())
                        .setConnectTimeout((int) READ.toMillis()),
                new PoolOptions().setHttp1MaxSize(16));
    }

    /** The answer to an HTTP request. */
    public record Reply(int status, String body) {
        /** Whether the status is 2xx. */
        public boolean ok() {
            return status / 100 == 2;
        }

        /** The body as JSON. */
        public JsonObject json() {
            return new JsonObject(body);
        }
    }

    /** What the cluster file says. */
    public ClusterSpec spec() {
        return spec;
    }

    /** True at the first call only. The first requests also load TLS, which a slow machine counts against them. */
    public boolean isFirstUse() {
        return unused.getAndSet(false);
    }

    /** The folder of the cluster file. */
    public Path folder() {
        return folder;
    }

    /** Reads from a host's Patroni or etcd. */
    public Future<Reply> get(Host host, Port port, String path) {
        return send(host, port, request(HttpMethod.GET, path, READ), "");
    }

    /** The database hosts as etcd lists them now, read through a host's Patroni; empty if it does not answer. */
    public List<JsonObject> listMembers(Host through) {
        return get(through, Port.PATRONI, "/cluster")
                .map(reply -> reply.json().getJsonArray("members").stream()
                        .map(JsonObject.class::cast)
                        .toList())
                .otherwise(List.of())
                .await();
    }

    /** Sends JSON to a host's Patroni or etcd. */
    public Future<Reply> send(Host host, Port port, RequestOptions request, JsonObject body) {
        return send(host, port, request.putHeader("Content-Type", "application/json"), body.encode());
    }

    /** Waits for the answer to a request that changes something, and throws unless it succeeded. */
    public static Reply require(Future<Reply> request, String what) {
        Reply reply = request.recover(error -> Future.failedFuture(new ClusterException(
                        "Cannot " + what + ": no answer (" + error.getMessage() + "). Check: "
                                + CommandName.with("cluster status"),
                        error)))
                .await();
        if (!reply.ok()) {
            throw new ClusterException("Cannot " + what + ": " + reply.body().strip() + " (HTTP " + reply.status()
                    + "). Check: " + CommandName.with("cluster status"));
        }
        return reply;
    }

    /** The options of a request with a time limit. */
    public static RequestOptions request(HttpMethod method, String path, Duration limit) {
        return new RequestOptions()
                .setMethod(method)
                .setURI(path)
                .setConnectTimeout(READ.toMillis())
                .setIdleTimeout(limit.toMillis());
    }

    private Future<Reply> send(Host host, Port port, RequestOptions options, String body) {
        options.setHost(host.address()).setPort(spec.port(port));
        if (port == Port.PATRONI) {
            options.putHeader("Authorization", authorization);
        }
        return http.request(options)
                .compose(request -> (body.isEmpty() ? request.send() : request.send(body))
                        .compose(response ->
                                response.body().map(content -> new Reply(response.statusCode(), content.toString()))))
                .timeout(options.getIdleTimeout(), TimeUnit.MILLISECONDS);
    }

    /** Runs one command on a host's Redis or Sentinel. */
    public Future<@Nullable Response> redis(Host host, Port port, Command command, Object... arguments) {
        Redis redis = Redis.createClient(
                vertx,
                new RedisOptions()
                        .setConnectionString("rediss://" + spec.endpoint(host, port))
                        .setPassword(secrets.password(Password.REDIS))
                        .setNetClientOptions(new NetClientOptions()
                                .setSsl(true)
                                .setHostnameVerificationAlgorithm("HTTPS")
                                .setTrustOptions(trust())
                                .setKeyCertOptions(identity())));
        return redis.send(Request.cmd(command, arguments))
                .timeout(READ.toMillis(), TimeUnit.MILLISECONDS)
                .onComplete(_ -> redis.close());
    }

    /** A database of a host's PostgreSQL, as the lake's role. */
    public Database database(Host host, String name) {
        String login = "lake:" + secrets.password(Password.LAKE);
        return Database.at(HostFiles.databaseUrl(login + "@" + spec.endpoint(host, Port.POSTGRES) + "/" + name, secrets)
                + "&connect_timeout=" + READ.toSeconds());
    }

    private PemTrustOptions trust() {
        return new PemTrustOptions().addCertPath(secrets.authority().toString());
    }

    private CachedClientCertificate identity() {
        String file = secrets.identity().toString();
        return CachedClientCertificate.fromFiles(file, file);
    }

    @Override
    public void close() {
        http.close();
    }
}
