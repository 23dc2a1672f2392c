package datapunk.lake.cluster.control;

import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.client.ClusterClient.Reply;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** etcd's list of members, read and changed through one healthy member. */
record EtcdMembers(ClusterClient client, Host through) {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** @param name empty until the member has started */
    record Member(String id, String name, String peerUrl) {}

    /** Empty if etcd has no majority. */
    static Optional<EtcdMembers> find(ClusterClient client) {
        return client.spec().hosts(Role.ETCD).stream()
                .filter(host -> client.get(host, Port.ETCD, "/health")
                        .map(Reply::ok)
                        .otherwise(false)
                        .await())
                .findFirst()
                .map(host -> new EtcdMembers(client, host));
    }

    static EtcdMembers require(ClusterClient client) {
        return find(client)
                .orElseThrow(() -> new ClusterException("etcd has no majority, so its members cannot change. Check: "
                        + CommandName.with("cluster status")));
    }

    List<Member> list() {
        return call("list", new JsonObject(), "list etcd's members").getJsonArray("members").stream()
                .map(JsonObject.class::cast)
                .map(member -> new Member(
                        member.getString("ID"),
                        member.getString("name", ""),
                        member.getJsonArray("peerURLs").getString(0)))
                .toList();
    }

    /** Does nothing if it is a member already. etcd refuses while another member is down. */
    void add(String peerUrl) {
        if (at(peerUrl).isEmpty()) {
            call(
                    "add",
                    JsonObject.of("peerURLs", List.of(peerUrl)),
                    "add an etcd member (start or remove any member that is down)");
        }
    }

    /** Does nothing if it is not a member. */
    void remove(String peerUrl) {
        at(peerUrl).ifPresent(member -> call("remove", JsonObject.of("ID", member.id()), "remove an etcd member"));
    }

    private Optional<Member> at(String peerUrl) {
        return list().stream()
                .filter(member -> member.peerUrl().equals(peerUrl))
                .findFirst();
    }

    private JsonObject call(String verb, JsonObject body, String what) {
        var request = ClusterClient.request(HttpMethod.POST, "/v3/cluster/member/" + verb, LIMIT);
        return ClusterClient.require(client.send(through, Port.ETCD, request, body), what)
                .json();
    }
}
