package datapunk.lake.bench.shards;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Lakes that are joined as shards, each with its own process and PostgreSQL. The first is the coordinator. */
public final class ShardSet implements AutoCloseable {
    private final Path folder;
    private final Starter starter;
    private final Map<String, LakeProcess> lakes = new LinkedHashMap<>();
    private final List<PrivatePostgres> servers = new ArrayList<>();

    /** Starts a lake with the benchmark's settings. */
    public interface Starter {
        /** Returns when the lake is ready. */
        LakeProcess start(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException;
    }

    /** An empty set, which keeps its files in this folder. */
    public ShardSet(Path folder, Starter starter) {
        this.folder = folder;
        this.starter = starter;
    }

    /** Starts a lake, and joins it unless it is the first. */
    public void add(String name) throws IOException, InterruptedException {
        Path home = folder.resolve(name);
        servers.add(PrivatePostgres.start(home.resolve("postgres"), ServerSettings.forLake()));
        LakeProcess lake = starter.start(home, servers.getLast());
        lakes.put(name, lake);
        if (lakes.size() > 1) {
            String key = lake.post("/api/shards/key", new JsonObject()).getString("key");
            coordinator()
                    .post(
                            "/api/shards",
                            JsonObject.of(
                                    "name",
                                    name,
                                    "url",
                                    lake.url(),
                                    "key",
                                    key,
                                    "coordinatorName",
                                    names().getFirst()));
        }
    }

    /** The names of the shards, in the order in which they joined. */
    public List<String> names() {
        return List.copyOf(lakes.keySet());
    }

    /** The lake of the shard with this name. */
    public LakeProcess lake(String name) {
        return Objects.requireNonNull(lakes.get(name), name);
    }

    /** The lake that places new accounts. */
    public LakeProcess coordinator() {
        return lake(names().getFirst());
    }

    /** The name of the shard that the coordinator lists for a member. */
    String findHome(int account) throws IOException, InterruptedException {
        return coordinator().json("/api/accounts", coordinator().key()).getJsonArray("accounts").stream()
                .map(JsonObject.class::cast)
                .filter(listed -> listed.getInteger("id") == account)
                .findFirst()
                .orElseThrow()
                .getString("shard");
    }

    /** A new connection to the database of a shard. */
    Connection connect(String name) throws SQLException {
        PrivatePostgres server = servers.get(names().indexOf(name));
        return DriverManager.getConnection(
                "jdbc:postgresql://" + server.host() + ":" + server.port() + "/" + server.database(),
                server.user(),
                server.password());
    }

    /** The numbers that a query returns on a shard. */
    List<Long> query(String name, String sql) throws SQLException {
        try (Connection connection = connect(name);
                var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            List<Long> numbers = new ArrayList<>();
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
            return numbers;
        }
    }

    @Override
    public void close() throws InterruptedException {
        try {
            for (LakeProcess lake : lakes.values()) {
                lake.close();
            }
        } finally {
            servers.forEach(PrivatePostgres::close);
        }
    }
}
