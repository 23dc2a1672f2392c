package datapunk.lake.cluster.status;

import datapunk.lake.bus.cluster.ClusterStatus.Etcd;
import datapunk.lake.bus.cluster.ClusterStatus.Redis;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.client.ClusterClient.Reply;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.pg.Sql;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * What the services of a cluster said. Every host is asked itself, because etcd remembers a dead host for a while.
 *
 * @param config Patroni's shared configuration; empty if no Patroni answered
 * @param primary the result of {@code primary.sql}; empty if there is no primary or it did not answer
 */
public record Observation(
        ClusterSpec spec, List<Answers> hosts, Optional<JsonObject> config, Optional<JsonObject> primary) {
    private static final Logger LOG = Logger.getLogger(Observation.class.getName());

    /**
     * The answers of one host.
     *
     * @param patroni the body of {@code GET /patroni}; empty if there was no answer
     */
    public record Answers(Host host, JsonObject patroni, Etcd etcd, Redis redis) {
        /** Empty if Patroni did not answer. */
        public String patroniVersion() {
            return patroni.getJsonObject("patroni", new JsonObject()).getString("version", "");
        }

        boolean claimsPrimary() {
            return List.of("master", "primary").contains(patroni.getString("role", ""))
                    && patroni.getString("state", "").equals("running")
                    && (patroni.getBoolean("pause", false) || !patroni.getBoolean("cluster_unlocked", false));
        }
    }

    /** Asks all hosts at once. Blocks, for longer if a host hangs. */
    public static Observation take(ClusterClient client) {
        long begun = System.nanoTime();
        Observation seen = once(client);
        boolean timedOut = System.nanoTime() - begun > ClusterClient.READ.toNanos();
        return client.isFirstUse() && timedOut ? once(client) : seen;
    }

    private static Observation once(ClusterClient client) {
        List<Future<Answers>> asked =
                client.spec().hosts().stream().map(host -> ask(client, host)).toList();
        List<Answers> hosts = asked.stream().map(answers -> answers.await()).toList();
        Optional<Host> primary = primaryOf(hosts);
        Optional<JsonObject> config = anyPatroniOf(hosts)
                .map(host -> json(client.get(host, Port.PATRONI, "/config")).await())
                .filter(json -> !json.isEmpty());
        return new Observation(client.spec(), hosts, config, primary.flatMap(host -> query(client, host)));
    }

    /** The primary. If a deposed one has not noticed yet, the later timeline decides. */
    public Optional<Host> primaryHost() {
        return primaryOf(hosts);
    }

    /** The primary, or else any host whose Patroni answered. */
    public Optional<Host> anyPatroni() {
        return anyPatroniOf(hosts);
    }

    private static Optional<Host> anyPatroniOf(List<Answers> hosts) {
        return primaryOf(hosts)
                .or(() -> hosts.stream()
                        .filter(answers -> !answers.patroni().isEmpty())
                        .map(Answers::host)
                        .findFirst());
    }

    private static Optional<Host> primaryOf(List<Answers> hosts) {
        return hosts.stream()
                .filter(Answers::claimsPrimary)
                .max(Comparator.comparing(answers -> answers.patroni().getInteger("timeline", 0)))
                .map(Answers::host);
    }

    private static Future<Answers> ask(ClusterClient client, Host host) {
        Future<JsonObject> patroni = host.runs(Role.DATABASE)
                ? json(client.get(host, Port.PATRONI, "/patroni"))
                : Future.succeededFuture(new JsonObject());
        if (!host.runs(Role.ETCD)) {
            return patroni.map(json -> new Answers(host, json, Etcd.NONE, Redis.NONE));
        }
        Future<Etcd> etcd = client.get(host, Port.ETCD, "/health")
                .map(reply -> reply.ok() ? Etcd.UP : Etcd.NO_MAJORITY)
                .otherwise(Etcd.DOWN);
        Future<Redis> redis = client.redis(host, Port.REDIS, Command.ROLE)
                .map(role -> role != null && role.get(0).toString().equals("master") ? Redis.PRIMARY : Redis.REPLICA)
                .otherwise(Redis.DOWN);
        return Future.all(patroni, etcd, redis)
                .map(_ -> new Answers(host, patroni.result(), etcd.result(), redis.result()));
    }

    private static Future<JsonObject> json(Future<Reply> reply) {
        return reply.map(answer -> answer.ok() ? answer.json() : new JsonObject())
                .otherwise(error -> {
                    LOG.fine(() -> "event=patroni-unreachable why=\"" + error + "\"");
                    return new JsonObject();
                });
    }

    /** Uses the database {@code postgres}, because a recovery needs the lake's own to be unused. */
    private static Optional<JsonObject> query(ClusterClient client, Host host) {
        try (Connection connection = client.database(host, "postgres").open();
                var statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, (int) ClusterClient.READ.toMillis());
            try (var rows = statement.executeQuery(Sql.of(Observation.class, "primary"))) {
                rows.next();
                return Optional.of(new JsonObject(rows.getString(1)));
            }
        } catch (SQLException e) {
            LOG.fine(() -> "event=primary-unreachable host=" + host.name() + " why=\"" + e + "\"");
            return Optional.empty();
        }
    }
}
