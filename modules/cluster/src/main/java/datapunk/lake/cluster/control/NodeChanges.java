package datapunk.lake.cluster.control;

import datapunk.lake.bus.cluster.ClusterStatus;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.setup.ClusterSetup;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.cluster.status.Assessment;
import datapunk.lake.model.program.CommandName;
import io.vertx.redis.client.Command;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Adds and removes hosts. An interrupted change is completed by repeating it. */
public record NodeChanges(ClusterClient client, ClusterSetup setup) {

    /** Registers a host of the cluster file with etcd, and writes its files and the other hosts' updates. */
    public void add(String name) throws IOException {
        setup.requireAuthority();
        Host host = setup.spec().host(name);
        if (setup.membership().recorded(name).isPresent()) {
            throw new ClusterException("Host " + name + " is a member already. To replace its machine, first run: "
                    + CommandName.with("cluster remove-node " + name));
        }
        setup.membership().requireUnchanged(name);
        setup.membership().requireNoneDropped();
        Map<String, String> peers = new LinkedHashMap<>();
        if (host.runs(Role.ETCD)) {
            EtcdMembers etcd = EtcdMembers.require(client);
            String own = setup.peerUrl(host);
            for (EtcdMembers.Member member : etcd.list()) {
                if (member.name().isEmpty() && !member.peerUrl().equals(own)) {
                    throw new ClusterException("The etcd member " + member.peerUrl()
                            + " was added but has never started. Install or remove that host first.");
                }
                if (!member.peerUrl().equals(own)) {
                    peers.put(member.name(), member.peerUrl());
                }
            }
            etcd.add(own);
            peers.put(name, own);
        }
        setup.join(host, peers);
    }

    /** Forgets a host that is stopped or gone, and writes the other hosts' updates. */
    public void remove(String name) throws IOException {
        setup.requireAuthority();
        Host host = setup.membership()
                .recorded(name)
                .map(recorded -> recorded.host(name))
                .orElseThrow(() -> new ClusterException(
                        "Host \"" + name + "\" is not a member. Check: " + CommandName.with("cluster status")));
        setup.membership().requireUnchanged(name);
        if (answers(host, Port.PATRONI, "/primary", true)) {
            throw new ClusterException(
                    "Host " + name + " is the primary. Switch over first: " + CommandName.with("cluster switchover"));
        }
        if (answers(host, Port.PATRONI, "/liveness", false) || answers(host, Port.ETCD, "/version", false)) {
            throw new ClusterException(
                    "Host " + name
                            + " is still running. Stop it first, on that host: sudo systemctl disable --now lake-cluster.target");
        }
        ClusterStatus status = Assessment.of(client);
        if (host.runs(Role.DATABASE) && status.primary().isEmpty()) {
            throw new ClusterException("There is no primary, and host " + name
                    + " may have the only current copy. Check: " + CommandName.with("cluster status"));
        }
        if (host.runs(Role.ETCD)) {
            EtcdMembers.require(client).remove(setup.peerUrl(host));
            forgetSentinel();
        }
        setup.leave(name);
    }

    private boolean answers(Host host, Port port, String path, boolean mustSucceed) {
        return client.get(host, port, path)
                .map(reply -> reply.ok() || !mustSucceed)
                .otherwise(false)
                .await();
    }

    /** Sentinels count a dead peer as a voter until they are reset. One that is down now only delays a failover. */
    private void forgetSentinel() {
        for (Host other : setup.spec().hosts(Role.ETCD)) {
            client.redis(
                            other,
                            Port.SENTINEL,
                            Command.SENTINEL,
                            "reset",
                            setup.spec().name())
                    .otherwiseEmpty()
                    .await();
        }
    }
}
