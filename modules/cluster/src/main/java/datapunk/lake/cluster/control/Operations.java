package datapunk.lake.cluster.control;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.bus.cluster.ClusterStatus.Node;
import datapunk.lake.bus.cluster.ClusterStatus.NodeRole;
import datapunk.lake.bus.cluster.ClusterStatus.State;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.client.ClusterClient.Reply;
import datapunk.lake.cluster.setup.PatroniConfig;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.Durability;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.cluster.status.Assessment;
import datapunk.lake.cluster.status.Observation;
import datapunk.lake.cluster.status.Waiting;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Asks Patroni for a change and waits until it has happened. All methods block and return the status afterwards. */
public record Operations(ClusterClient client) {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration COPY_LIMIT = Duration.ofDays(1);
    private static final String SYNC_COUNT = "synchronous_node_count";

    /** Makes a standby the primary without losing a write; by default the synchronous one. */
    public ClusterStatus switchover(Optional<String> target) {
        target.ifPresent(this::databaseHost);
        ClusterStatus before = Assessment.of(client);
        Host primary = primary(before, "switch over");
        if (before.paused()) {
            throw new ClusterException("The cluster is paused. Resume it first: " + CommandName.with("cluster resume"));
        }
        String next = target.or(() -> before.nodes().stream()
                        .filter(node -> node.role() == NodeRole.SYNC_STANDBY)
                        .map(Node::name)
                        .findFirst())
                .orElseThrow(
                        () -> new ClusterException("There is no synchronous standby to switch to. Start a standby."));
        if (before.has(next, NodeRole.SYNC_STANDBY)) {
            handOver(primary, next);
        } else if (before.has(next, NodeRole.STANDBY)) {
            handOverToAsynchronous(primary, next);
        } else if (!next.equals(primary.name())) {
            throw new ClusterException("Host " + next + " is not replicating, so it cannot become the primary. Check: "
                    + CommandName.with("cluster status"));
        }
        return Waiting.until(
                client,
                next + " to accept writes",
                LIMIT,
                status -> status.has(next, NodeRole.PRIMARY)
                        && status.isWritable()
                        && status.nodes().stream().anyMatch(node -> node.role() == NodeRole.SYNC_STANDBY)
                        && listsSyncStandby(next));
    }

    /** A standby reports its role from its last look at etcd, which may be from before the promotion. */
    private boolean listsSyncStandby(String primary) {
        return client.listMembers(client.spec().host(primary)).stream()
                .anyMatch(member -> "sync_standby".equals(member.getString("role")));
    }

    /** Patroni promotes only synchronous standbys and chooses them itself, so all become synchronous for a moment. */
    private void handOverToAsynchronous(Host primary, String next) {
        int standbys = client.spec().hosts(Role.DATABASE).size() - 1;
        configure(primary, HttpMethod.PATCH, JsonObject.of(SYNC_COUNT, standbys));
        try {
            Waiting.until(client, next + " to catch up", LIMIT, status -> status.has(next, NodeRole.SYNC_STANDBY));
            handOver(primary, next);
        } finally {
            configure(primary, HttpMethod.PATCH, JsonObject.of(SYNC_COUNT, 1));
        }
    }

    private void handOver(Host primary, String next) {
        ask(primary, "/switchover", JsonObject.of("leader", primary.name(), "candidate", next));
    }

    /** Patroni stops waiting for a new primary after 20 seconds, but the change goes on. */
    private void ask(Host host, String path, JsonObject change) {
        Reply reply = client.send(host, Port.PATRONI, ClusterClient.request(HttpMethod.POST, path, LIMIT), change)
                .otherwise(new Reply(503, "status unknown"))
                .await();
        if (!reply.ok() && !reply.body().contains("status unknown")) {
            throw new ClusterException(
                    "Patroni refused: " + reply.body() + ". Check: " + CommandName.with("cluster status"));
        }
    }

    /** Refuses unless a cluster without a primary could promote this host. */
    public void checkPromotion(String name) {
        Host host = databaseHost(name);
        Observation seen = Observation.take(client);
        if (seen.primaryHost().isPresent()) {
            throw new ClusterException("There is a primary. To move it without losing data, run: "
                    + CommandName.with("cluster switchover " + name));
        }
        // A primary that only this machine cannot reach still holds the leader key.
        if (seen.hosts().stream()
                .noneMatch(answers ->
                        answers.host().equals(host) && answers.patroni().getBoolean("cluster_unlocked", false))) {
            throw new ClusterException("Host " + name + " does not answer, or still follows a primary. Check: "
                    + CommandName.with("cluster status"));
        }
    }

    /** Makes a standby the primary although it may lack acknowledged writes. */
    public ClusterStatus promote(String name) {
        checkPromotion(name);
        ask(databaseHost(name), "/failover", JsonObject.of("candidate", name));
        return Waiting.until(client, name + " to be promoted", LIMIT, status -> status.has(name, NodeRole.PRIMARY));
    }

    /** Refuses unless a host is a standby whose data can be copied again. */
    public void checkReinit(String name) {
        databaseHost(name);
        if (primary(Assessment.of(client), "copy from").name().equals(name)) {
            throw new ClusterException(
                    "Host " + name + " is the primary. Switch over first: " + CommandName.with("cluster switchover"));
        }
    }

    /** Replaces a standby's data with a new copy of the primary's. */
    public ClusterStatus reinit(String name) {
        checkReinit(name);
        Host host = databaseHost(name);
        String oldStart = startTime(host);
        post(host, HttpMethod.POST, "/reinitialize", JsonObject.of("force", true), "reinitialise " + name);
        return Waiting.until(client, name + " to copy the data", COPY_LIMIT, status -> {
            if (status.has(name, NodeRole.UNREACHABLE)) {
                throw new ClusterException("Patroni on " + name + " stopped answering. See its log there.");
            }
            return (status.has(name, NodeRole.STANDBY) || status.has(name, NodeRole.SYNC_STANDBY))
                    && !List.of("", oldStart).contains(startTime(host));
        });
    }

    private String startTime(Host host) {
        return client.get(host, Port.PATRONI, "/patroni")
                .map(reply -> reply.json().getString("postmaster_start_time", ""))
                .otherwise("")
                .await();
    }

    /** Turns automatic failover off or on. */
    public ClusterStatus pause(boolean paused) {
        configure(anyPatroni(Observation.take(client)), HttpMethod.PATCH, JsonObject.of("pause", paused));
        return Waiting.until(
                client, "all hosts to notice", LIMIT, status -> status.paused() == paused && allHostsReport(paused));
    }

    private boolean allHostsReport(boolean paused) {
        return Observation.take(client).hosts().stream()
                .map(Observation.Answers::patroni)
                .allMatch(patroni -> patroni.isEmpty() || patroni.getBoolean("pause", false) == paused);
    }

    /** Replaces the shared configuration with this version's, and the cluster file's durability and parameters. */
    public ClusterStatus apply() {
        Observation seen = Observation.take(client);
        JsonObject config = PatroniConfig.shared(client.spec());
        ClusterStatus before = new Assessment(seen).status();
        if (before.paused()) {
            config.put("pause", true);
        } else if (before.state() == State.READ_ONLY && client.spec().durability() == Durability.AVAILABLE) {
            // Patroni 3.0.2 keeps waiting for a standby after strict mode ends, until synchronous mode has been off.
            configure(anyPatroni(seen), HttpMethod.PUT, withLagLimit(config).put("synchronous_mode", false));
            Waiting.until(client, "writes to resume", LIMIT, ClusterStatus::isWritable);
        }
        requireSyncKey(seen, config);
        configure(anyPatroni(seen), HttpMethod.PUT, config);
        return Waiting.until(
                client,
                "the change to take effect",
                LIMIT,
                status -> status.problems().stream()
                        .noneMatch(problem -> problem.code().equals("durability-differs")));
    }

    /** Without the key, only the lag limit keeps Patroni from promoting a standby that is days behind. */
    private void requireSyncKey(Observation seen, JsonObject config) {
        Host through = anyPatroni(seen);
        SyncKey key = SyncKey.find(client);
        if (!key.exists()) {
            Host primary = seen.primaryHost()
                    .orElseThrow(() -> new ClusterException("There is no primary, and no record of which hosts have all"
                            + " acknowledged writes. Start the last primary, then run the command again."));
            configure(through, HttpMethod.PUT, withLagLimit(config)); // outside synchronous mode, Patroni deletes it
            key.create(primary);
        }
    }

    private static JsonObject withLagLimit(JsonObject config) {
        JsonObject limited = config.copy();
        limited.remove(PatroniConfig.LAG_LIMIT);
        return limited;
    }

    private void configure(Host through, HttpMethod method, JsonObject config) {
        post(through, method, "/config", config, "change Patroni's configuration");
    }

    private void post(Host host, HttpMethod method, String path, JsonObject body, String what) {
        ClusterClient.require(client.send(host, Port.PATRONI, ClusterClient.request(method, path, LIMIT), body), what);
    }

    private static Host anyPatroni(Observation seen) {
        return seen.anyPatroni()
                .orElseThrow(
                        () -> new ClusterException("No host answers. Check: " + CommandName.with("cluster status")));
    }

    private Host primary(ClusterStatus status, String purpose) {
        return status.primary()
                .map(node -> client.spec().host(node.name()))
                .orElseThrow(() -> new ClusterException(
                        "There is no primary to " + purpose + ". Check: " + CommandName.with("cluster status")));
    }

    private Host databaseHost(String name) {
        Host host = client.spec().host(name);
        if (!host.runs(Role.DATABASE)) {
            throw new ClusterException("Host " + name + " runs no database. Choose one that does.");
        }
        return host;
    }
}
