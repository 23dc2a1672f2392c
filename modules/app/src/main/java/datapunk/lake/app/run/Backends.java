package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ServerSettings;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * PostgreSQL and Redis: private servers under the data folder, which all processes on it share, or those at the
 * configured addresses.
 */
final class Backends implements AutoCloseable {
    private final String databaseUrl;
    private final Optional<Path> databaseFolder;
    private final Optional<String> redisUrl;
    private final Deque<AutoCloseable> privateServers;

    private Backends(
            String databaseUrl, Optional<Path> databaseFolder, Optional<String> redisUrl, Deque<AutoCloseable> own) {
        this.databaseUrl = databaseUrl;
        this.databaseFolder = databaseFolder;
        this.redisUrl = redisUrl;
        this.privateServers = own;
    }

    /**
     * Starts the private servers that are needed and do not run yet.
     *
     * @throws datapunk.lake.servers.ServerException when a private server cannot start
     */
    static Backends start(LakeConfig config, StepPrinter steps) {
        Deque<AutoCloseable> own = new ArrayDeque<>();
        config.databaseUrl().ifPresent(url -> steps.print("  PostgreSQL: external (lake.database.url)"));
        String database = config.databaseUrl().orElseGet(() -> {
            var postgres = steps.run(
                    "managed PostgreSQL",
                    () -> PrivatePostgres.share(config.data().resolve("postgres"), ServerSettings.forLake()));
            own.push(postgres);
            return postgres.url();
        });
        config.redisUrl().ifPresent(url -> steps.print("  Redis: external (lake.redis.url)"));
        Optional<String> redis = config.redisUrl().isPresent()
                ? config.redisUrl()
                : steps.run(
                                "managed Redis",
                                () -> PrivateRedis.share(config.data().resolve("redis"), ServerSettings.forLake()))
                        .map(server -> {
                            own.push(server);
                            return server.url();
                        });
        if (redis.isEmpty()) {
            steps.print("  redis-server is not installed: caching in memory only");
        }
        Optional<Path> folder = config.databaseUrl().isPresent()
                ? Optional.empty()
                : Optional.of(config.data().resolve("postgres"));
        return new Backends(database, folder, redis, own);
    }

    /** The modules that look after the servers, to be started with the lake's own. */
    List<LakeModule> modules(Vertx vertx, Bus bus) {
        return List.of();
    }

    String databaseUrl() {
        return databaseUrl;
    }

    Optional<String> redisUrl() {
        return redisUrl;
    }

    /** What is free on the disk of the private PostgreSQL; {@link Long#MAX_VALUE} if the lake uses another one. */
    long freeBytes() {
        return databaseFolder.map(folder -> folder.toFile().getUsableSpace()).orElse(Long.MAX_VALUE);
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable server : privateServers) {
            server.close();
        }
    }
}
