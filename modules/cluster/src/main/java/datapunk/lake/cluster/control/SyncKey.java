package datapunk.lake.cluster.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.client.ClusterClient.Reply;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/**
 * Patroni's key in etcd that names the hosts with all acknowledged writes. While it is absent, any standby can be
 * promoted. Patroni 3.0 creates it only when it gets a synchronous standby, and has no API for it.
 */
record SyncKey(ClusterClient client, Host through) {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int ABSENT = 404;
    private static final int PRESENT = 412;

    static SyncKey find(ClusterClient client) {
        return EtcdMembers.find(client)
                .map(etcd -> new SyncKey(client, etcd.through()))
                .orElseThrow(() -> new ClusterException("etcd has no majority, so the configuration cannot change."
                        + " Check: " + CommandName.with("cluster status")));
    }

    boolean exists() {
        if (client.spec().software().etcd3()) {
            return callV3("range", JsonObject.of("key", encode(path()))).containsKey("kvs");
        }
        return callV2(HttpMethod.GET, "quorum=true", ABSENT);
    }

    /** Names only the primary. Does nothing if Patroni has created the key meanwhile. */
    void create(Host primary) {
        String value =
                JsonObject.of("leader", primary.name()).putNull("sync_standby").encode();
        if (client.spec().software().etcd3()) {
            String key = encode(path());
            var absent = JsonObject.of("key", key, "target", "CREATE", "create_revision", 0);
            var put = JsonObject.of("request_put", JsonObject.of("key", key, "value", encode(value)));
            callV3("txn", JsonObject.of("compare", List.of(absent), "success", List.of(put)));
        } else {
            callV2(HttpMethod.PUT, "prevExist=false&value=" + URLEncoder.encode(value, UTF_8), PRESENT);
        }
    }

    private String path() {
        return "/service/" + client.spec().name() + "/sync";
    }

    /** Returns false if etcd answers with the expected refusal. */
    private boolean callV2(HttpMethod method, String query, int refusal) {
        Future<Reply> reply = send(method, "/v2/keys" + path() + "?" + query, new JsonObject());
        if (reply.map(answer -> answer.status() == refusal).otherwise(false).await()) {
            return false;
        }
        return require(reply).ok();
    }

    private JsonObject callV3(String verb, JsonObject body) {
        return require(send(HttpMethod.POST, "/v3/kv/" + verb, body)).json();
    }

    private Future<Reply> send(HttpMethod method, String uri, JsonObject body) {
        return client.send(through, Port.ETCD, ClusterClient.request(method, uri, LIMIT), body);
    }

    private static Reply require(Future<Reply> reply) {
        return ClusterClient.require(reply, "record which hosts may become the primary");
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
