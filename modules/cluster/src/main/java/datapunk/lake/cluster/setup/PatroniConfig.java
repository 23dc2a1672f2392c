package datapunk.lake.cluster.setup;

import datapunk.lake.cluster.setup.Secrets.Password;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Durability;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Port;
import datapunk.lake.cluster.spec.Role;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Patroni's configuration: the part that all hosts share through etcd, and each host's file. */
public final class PatroniConfig {
    /** The name of PostgreSQL's superuser. */
    public static final String SUPERUSER = "postgres";

    /** The user name for Patroni's REST API. */
    public static final String API_USER = "lake";

    /** The key for how many bytes of WAL a standby may lack and still be promoted. Patroni's default is 1 MiB. */
    public static final String LAG_LIMIT = "maximum_lag_on_failover";

    /** The synchronous standby has every acknowledged write, however much uncommitted WAL it lacks. */
    public static final long NO_LAG_LIMIT = Long.MAX_VALUE;

    private static final int CONNECTIONS_PER_LAKE = 60;

    private PatroniConfig() {}

    /** The shared part. Patroni requires {@code loop_wait + 2 * retry_timeout <= ttl}, and a ttl of at least 20. */
    public static JsonObject shared(ClusterSpec spec) {
        var parameters = new JsonObject()
                .put("max_connections", Math.max(5, spec.hosts(Role.LAKE).size()) * CONNECTIONS_PER_LAKE)
                .put("synchronous_commit", "on")
                .put("wal_log_hints", "on")
                .put("wal_keep_size", "1GB")
                .put("max_slot_wal_keep_size", "8GB")
                .put("max_wal_size", "4GB")
                .put("wal_compression", "lz4")
                .put("default_toast_compression", "lz4")
                .put("wal_sender_timeout", "10s")
                .put("wal_receiver_timeout", "10s")
                .put("wal_receiver_status_interval", "2s")
                .put("wal_retrieve_retry_interval", "500ms")
                // The sessions of a lost lake host hold its imports and leader locks until they end.
                .put("tcp_keepalives_idle", 10)
                .put("tcp_keepalives_interval", 5)
                .put("tcp_keepalives_count", 3)
                .put("tcp_user_timeout", "25s")
                .put("random_page_cost", "1.1")
                .put("jit", "off")
                .put("timezone", "UTC")
                .put("log_timezone", "UTC");
        new TreeMap<>(spec.parameters()).forEach(parameters::put);
        return new JsonObject()
                .put("ttl", 20)
                .put("loop_wait", 2)
                .put("retry_timeout", 9)
                .put("primary_start_timeout", 0)
                .put(LAG_LIMIT, NO_LAG_LIMIT)
                .put("synchronous_mode", true)
                .put("synchronous_mode_strict", spec.durability() == Durability.QUORUM)
                .put("synchronous_node_count", 1)
                .put("postgresql", JsonObject.of("use_pg_rewind", true, "use_slots", true, "parameters", parameters));
    }

    /** The text of a host's {@code patroni.yml}, with additional PostgreSQL parameters for this host. */
    static String file(ClusterSpec spec, Host host, Layout layout, Secrets secrets, Map<String, String> parameters) {
        String authority = layout.secrets().authority().toString();
        String identity = layout.secrets().identity().toString();
        String api = spec.endpoint(host, Port.PATRONI);
        List<String> etcd = spec.hosts(Role.ETCD).stream()
                .map(member -> spec.endpoint(member, Port.ETCD))
                .toList();
        var config = new JsonObject()
                .put("scope", spec.name())
                .put("name", host.name())
                .put(
                        "restapi",
                        JsonObject.of("listen", api, "connect_address", api, "verify_client", "required")
                                .mergeIn(JsonObject.of("cafile", authority, "certfile", identity, "keyfile", identity))
                                .put(
                                        "authentication",
                                        JsonObject.of(
                                                "username", API_USER, "password", secrets.password(Password.PATRONI))))
                .put("ctl", JsonObject.of("cacert", authority, "certfile", identity, "keyfile", identity))
                .put(
                        spec.software().etcd3() ? "etcd3" : "etcd",
                        JsonObject.of("hosts", etcd, "protocol", "https")
                                .mergeIn(JsonObject.of("cacert", authority, "cert", identity, "key", identity)))
                .put("watchdog", JsonObject.of("mode", "off"))
                .put(
                        "bootstrap",
                        JsonObject.of(
                                "dcs", shared(spec),
                                "initdb",
                                        List.of(
                                                Map.of("encoding", "UTF8"),
                                                Map.of("locale", "C.UTF-8"),
                                                "data-checksums"),
                                "post_bootstrap",
                                        "/bin/sh " + layout.configuration().resolve("start.sh") + " bootstrap"))
                .put("postgresql", postgres(spec.endpoint(host, Port.POSTGRES), layout, secrets, parameters));
        var style = new DumperOptions();
        style.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        style.setSplitLines(false);
        return new Yaml(style).dump(new JsonObject(config.encode()).getMap());
    }

    private static JsonObject postgres(String endpoint, Layout layout, Secrets secrets, Map<String, String> own) {
        var parameters = new JsonObject()
                .put("unix_socket_directories", layout.sockets().toString())
                .put("password_encryption", "scram-sha-256")
                .put("ssl", "on")
                .put("ssl_ca_file", layout.secrets().authority().toString())
                .put("ssl_cert_file", layout.secrets().identity().toString())
                .put("ssl_key_file", layout.secrets().identity().toString());
        var recovery = new JsonObject();
        new TreeMap<>(own)
                .forEach((name, value) -> (name.equals("restore_command") ? recovery : parameters).put(name, value));
        return new JsonObject()
                .put("listen", endpoint)
                .put("connect_address", endpoint)
                .put("data_dir", layout.postgresData().toString())
                .put("bin_dir", layout.postgresBin().toString())
                .put("pgpass", layout.sockets().resolve("pgpass").toString())
                .put("use_unix_socket", true)
                .put("use_unix_socket_repl", true)
                .put("basebackup", List.of(Map.of("checkpoint", "fast")))
                .put(
                        "pg_hba",
                        List.of(
                                "local all all trust",
                                "local replication all trust",
                                "hostssl replication replicator all scram-sha-256 clientcert=verify-ca",
                                "hostssl all all all scram-sha-256 clientcert=verify-ca"))
                .put(
                        "authentication",
                        JsonObject.of(
                                "superuser", login(SUPERUSER, secrets.password(Password.SUPERUSER), layout),
                                "replication", login("replicator", secrets.password(Password.REPLICATION), layout),
                                "rewind", login("rewinder", secrets.password(Password.REWIND), layout)))
                .put("recovery_conf", recovery)
                .put("parameters", parameters);
    }

    private static JsonObject login(String user, String password, Layout layout) {
        return new JsonObject()
                .put("username", user)
                .put("password", password)
                .put("sslmode", "verify-ca")
                .put("sslrootcert", layout.secrets().authority().toString())
                .put("sslcert", layout.secrets().identity().toString())
                .put("sslkey", layout.secrets().identity().toString());
    }
}
