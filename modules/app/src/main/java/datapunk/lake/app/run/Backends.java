package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.backup.restore.ScratchServer;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.cluster.ClusterModule;
import datapunk.lake.cluster.setup.ClusterArchive;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.recovery.ArchivedServer;
import datapunk.lake.recovery.ManagedArchive;
import datapunk.lake.recovery.RecoveryConfig;
import datapunk.lake.recovery.RecoveryModule;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ServerSettings;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * PostgreSQL and Redis: private servers under the data folder, which all processes on it share, or those at the
 * configured addresses.
 */
final class Backends implements AutoCloseable {
    private final LakeConfig config;
    private final String databaseUrl;
    private final Optional<Path> databaseFolder;
    private final Optional<String> redisUrl;
    private final Deque<AutoCloseable> privateServers;

    private Backends(
            LakeConfig config,
            String databaseUrl,
            Optional<Path> databaseFolder,
            Optional<String> redisUrl,
            Deque<AutoCloseable> own) {
        this.config = config;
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
        prepareRecovery(config).ifPresent(notice -> {
            steps.print("  Notice: " + notice);
            Logs.notice(notice);
        });
        config.databaseUrl().ifPresent(url -> steps.print("  PostgreSQL: external (lake.database.url)"));
        String database = config.databaseUrl().orElseGet(() -> {
            var managed = new ManagedPostgres(config);
            var postgres = steps.run("managed PostgreSQL", managed::share);
            own.push(postgres);
            managed.suggestUpgrade().ifPresent(notice -> {
                steps.print("  Notice: " + notice);
                Logs.notice(notice);
            });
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
        return new Backends(config, database, folder, redis, own);
    }

    /** Turns archiving on or off, and returns a notice. */
    private static Optional<String> prepareRecovery(LakeConfig config) {
        try {
            ScratchServer.removeLeftover(config.data());
            return config.databaseUrl().isEmpty()
                    ? archive(config).configure(DataFolderId.of(config.data()))
                    : config.storage().recovery().archive().map(_ -> RecoveryConfig.MANAGED_ONLY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ManagedArchive archive(LakeConfig config) {
        return new ManagedArchive(config.data(), config.storage().recovery());
    }

    /** The modules that look after the servers, to be started with the lake's own. */
    List<LakeModule> modules(Vertx vertx, Bus bus) {
        var modules = new ArrayList<LakeModule>();
        config.storage().cluster().ifPresent(folder -> modules.add(new ClusterModule(vertx, bus, folder)));
        try {
            ArchivedServer.Follower follower = databaseFolder.isPresent() ? archive(config)::follow : same -> same;
            archivedServer().ifPresent(server -> modules.add(new RecoveryModule(vertx, bus, server, follower)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return modules;
    }

    private Optional<ArchivedServer> archivedServer() throws IOException {
        DatabaseAddress database = DatabaseAddress.parse(databaseUrl);
        if (databaseFolder.isPresent()) {
            return archive(config).running(database);
        }
        Optional<Path> file = config.storage()
                .cluster()
                .map(folder -> folder.resolve(ClusterArchive.FILE))
                .filter(Files::exists);
        return file.isPresent() ? Optional.of(ArchivedServer.inCluster(file.get(), database)) : Optional.empty();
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
