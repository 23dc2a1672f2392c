package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.config.MonitoringConfig;
import datapunk.lake.app.config.ObjectsConfig;
import datapunk.lake.app.config.ServerUrls;
import datapunk.lake.app.config.SystemLocale;
import datapunk.lake.app.monitoring.MonitoringModules;
import datapunk.lake.app.net.SystemResolver;
import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.dump.DumpCheck;
import datapunk.lake.backup.night.BackupConfig;
import datapunk.lake.backup.night.BackupModule;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.cache.CacheConfig;
import datapunk.lake.cache.CacheModule;
import datapunk.lake.connections.ConnectionsConfig;
import datapunk.lake.connections.ConnectionsModule;
import datapunk.lake.edge.Certificate;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.edge.EdgeModule;
import datapunk.lake.edge.OwnCertificate;
import datapunk.lake.immich.ImmichModule;
import datapunk.lake.indexes.IndexesModule;
import datapunk.lake.ingest.IngestModule;
import datapunk.lake.mail.MailModule;
import datapunk.lake.media.MediaConfig;
import datapunk.lake.media.MediaModule;
import datapunk.lake.monitor.telemetry.Telemetry;
import datapunk.lake.mqtt.MqttModule;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.pubsub.PubSubModule;
import datapunk.lake.search.SearchModule;
import datapunk.lake.servers.FolderLock;
import datapunk.lake.shards.ShardsModule;
import datapunk.lake.shards.step.LocalStorage;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.web.WebConfig;
import datapunk.lake.web.WebModule;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** A lake that runs in this process: servers, bus and modules. */
public final class RunningLake implements AutoCloseable {

    private final RunningProcess process;
    private final Deque<AutoCloseable> closeables;
    private final Bus bus;
    private final Optional<String> token;
    private final BackedUpLake backedUp;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);

    private RunningLake(
            RunningProcess runningProcess,
            Deque<AutoCloseable> closeables,
            Bus bus,
            Optional<String> token,
            BackedUpLake backedUp) {
        this.backedUp = backedUp;
        this.process = runningProcess;
        this.closeables = closeables;
        this.bus = bus;
        this.token = token;
    }

    /** What a backup of it needs. */
    BackedUpLake describeForBackup() {
        return backedUp;
    }

    /** Starts the first process on a data folder. */
    public static RunningLake start(LakeConfig config, String version, StepPrinter steps) {
        return start(config, StartMode.FIRST, version, steps);
    }

    /**
     * Starts the lake.
     *
     * @param version as shown to people
     * @throws RuntimeException when a part cannot start; what had started is stopped again
     */
    public static RunningLake start(LakeConfig given, StartMode startMode, String version, StepPrinter steps) {
        Deque<AutoCloseable> closeables = new ArrayDeque<>();
        try {
            LakeConfig config = startMode == StartMode.JOINING ? FreePort.next(given) : given;
            ServerUrls.check(config, notice -> notice(notice, steps));
            var sample = new SampleFile(config.data());
            Umask.ownerOnly();
            String key = AccessTokens.create();
            Optional<OwnCertificate> own = TransportSecurity.findOwnCertificate(config);
            WebConfig webConfig = web(config, own.map(config.edge()::with).orElse(config.edge()), key, sample, version);
            Optional<String> certified =
                    config.edge().tls().map(Certificate::new).flatMap(Certificate::hostName);
            LakeRestore.settle(config.data());
            Optional<FolderLock> first = startMode == StartMode.FIRST || startMode == StartMode.TEMPORARY
                    ? Optional.of(FolderLock.acquire(config.data()))
                    : FolderLock.tryAcquire(config.data());
            first.ifPresent(closeables::push);
            closeToOthers(config.data(), steps);
            FreePort.check(config);
            own.ifPresent(certificate -> certificate.renewIfNeeded(Instant.now()));
            FreePort.warning(config).ifPresent(warning -> steps.print("  Notice: " + warning));
            SystemLocale.fileNameWarning().ifPresent(warning -> notice(warning, steps));
            Backends backends = Backends.start(config, steps);
            closeables.push(backends);
            BackedUpLake backedUp = LakeBackups.lake(config, backends.databaseUrl(), version);
            SchemaUpdate.run(config, backedUp, steps);
            config.databaseUrl()
                    .flatMap(_ -> DumpCheck.programs(backedUp.database(), false))
                    .ifPresent(problem -> notice("Backups are unavailable. " + problem, steps));
            MonitoringConfig monitoring = config.monitoring();
            var telemetry = new Telemetry(monitoring.detailedMetrics(), monitoring.traces(), version);
            closeables.push(telemetry);
            Vertx vertx = SystemResolver.install(telemetry.vertx(new VertxOptions().setPreferNativeTransport(true)));
            closeables.push(() -> Futures.await(vertx.close()));
            Bus bus = Bus.of(vertx, telemetry.tracing(), config.createResultMemory());
            var edge = new EdgeModule(vertx, bus, webConfig.edge(), backends.redisUrl());
            var web = new WebModule(
                    vertx, bus, webConfig, edge, config.storage().objects().originals());
            CacheConfig cache = cache(config, backends, steps);
            var modules = new ArrayList<>(modules(config, startMode, backends, cache, vertx, bus, web));
            var monitors = new MonitoringModules(vertx, bus, config, backends.databaseUrl());
            modules.addFirst(monitors.monitor(telemetry));
            var shards = new ShardsModule(vertx, bus, config.edge().shardTrust(), version, storage(config));
            modules.addAll(modules.indexOf(web), List.of(edge, shards));
            modules.addAll(live(config, vertx, bus, edge));
            modules.add(backups(vertx, bus, backedUp, config));
            modules.addAll(backends.modules(vertx, bus));
            modules.add(monitors.alerts(DataFolderId.of(config.data())));
            Optional<String> token = startModules(modules, config.open(), bus, closeables, steps);
            RunningProcess.forgetDead(config.data());
            RunningProcess runningProcess = describe(webConfig, web, certified, first.isEmpty());
            web.announce(() -> runningProcess.forPhones(config.live().mqtt().broker()));
            runningProcess.write(config.data());
            closeables.push(() -> runningProcess.remove(config.data()));
            return new RunningLake(runningProcess, closeables, bus, token, backedUp);
        } catch (RuntimeException e) {
            stop(closeables);
            throw e;
        }
    }

    /** @param certified the name in the certificate, which leads to the lake only if it listens to the network */
    private static RunningProcess describe(
            WebConfig config, WebModule web, Optional<String> certified, boolean joined) {
        Optional<URI> named = config.edge()
                .url()
                .or(() -> certified
                        .filter(_ -> !RunningProcess.LOOPBACK.contains(config.host()))
                        .map(name -> URI.create("https://" + name + ":" + web.port())));
        long pid = ProcessHandle.current().pid();
        return new RunningProcess(
                pid,
                config.host(),
                web.port(),
                config.localKey(),
                config.open(),
                joined,
                web.commandPort(),
                named,
                config.edge().tls().flatMap(EdgeConfig.Tls::own).map(OwnCertificate::certificate));
    }

    private static void closeToOthers(Path data, StepPrinter steps) {
        try {
            DataFolder.makePrivate(data).ifPresent(sentence -> notice(sentence, steps));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void notice(String sentence, StepPrinter steps) {
        steps.print("  Notice: " + sentence);
        Logs.notice(sentence);
    }

    private static Path uploads(LakeConfig config) {
        return config.data().resolve("uploads");
    }

    /** The modules from the lowest to the highest layer. */
    private static LocalStorage storage(LakeConfig config) {
        return new LocalStorage(
                new OriginalStore(uploads(config), config.storage().objects().originals()),
                config.data(),
                config.databaseUrl().isEmpty());
    }

    private static List<LakeModule> modules(
            LakeConfig config,
            StartMode startMode,
            Backends backends,
            CacheConfig cache,
            Vertx vertx,
            Bus bus,
            WebModule web) {
        ObjectsConfig objects = config.storage().objects();
        FileStores stores = LakeBackups.stores(config);
        // Without Redis, PostgreSQL notifies the other processes of this lake of commits.
        var store = new StoreConfig(
                backends.databaseUrl(),
                config.databasePool(),
                backends.redisUrl().isEmpty(),
                new StoreConfig.LocalFiles(
                        DataFolderId.of(config.data()), objects.originals().isPresent()));
        Path keyFile = LakeBackups.connectionsKey(config);
        return List.of(
                new StoreModule(vertx, bus, store),
                new CacheModule(vertx, bus, cache),
                new IngestModule(
                        vertx,
                        bus,
                        stores,
                        backends::freeBytes,
                        new IngestModule.Settings(
                                config.maskSecrets(), config.keepOriginals(), startMode != StartMode.TEMPORARY)),
                new SearchModule(vertx, bus, backends.databaseUrl(), config.search()),
                new ImmichModule(vertx, bus, backends.databaseUrl(), stores.temporary()),
                new ConnectionsModule(
                        vertx,
                        bus,
                        new ConnectionsConfig(backends.databaseUrl(), stores, keyFile, config.uploadQuota())),
                new MediaModule(
                        vertx,
                        bus,
                        new MediaConfig(
                                backends.databaseUrl(),
                                stores,
                                store.files().dataFolderId(),
                                config.keepOriginals(),
                                config.uploadQuota())),
                new MailModule(vertx, bus, backends.databaseUrl(), config.maskSecrets()),
                new IndexesModule(vertx, bus, backends.databaseUrl()),
                web);
    }

    /** The modules that are there only if they are configured. */
    private static List<LakeModule> live(LakeConfig config, Vertx vertx, Bus bus, EdgeModule edge) {
        List<LakeModule> modules = new ArrayList<>();
        if (config.live().mqtt().isOn()) {
            long pid = ProcessHandle.current().pid();
            BooleanSupplier alone =
                    () -> RunningProcess.all(config.data()).stream().allMatch(one -> one.pid() == pid);
            modules.add(new MqttModule(vertx, bus, config.live().mqtt(), edge, alone));
        }
        config.live().pubSub().ifPresent(source -> modules.add(new PubSubModule(vertx, bus, source)));
        return modules;
    }

    private static BackupModule backups(Vertx vertx, Bus bus, BackedUpLake lake, LakeConfig config) {
        return new BackupModule(
                vertx,
                bus,
                lake,
                BackupConfig.of(
                        config.backupPlaces(),
                        config.backup().retention(),
                        config.backup().verifyDays(),
                        DataFolderId.created(lake.data())),
                config.storage().recovery().archive());
    }

    /** Returns the owner's access token if this start has created the account. */
    private static Optional<String> startModules(
            List<LakeModule> modules, boolean open, Bus bus, Deque<AutoCloseable> closeables, StepPrinter steps) {
        String names = String.join(", ", modules.stream().map(LakeModule::name).toList());
        bus.startup().open();
        try {
            steps.run("modules " + names, () -> {
                for (LakeModule module : modules) {
                    if (open && module instanceof WebModule) {
                        OwnerAccount.requireNoMembers(bus);
                    }
                    Futures.awaitStart(module.start());
                    closeables.push(() -> Futures.await(module.stop()));
                }
                return modules.size();
            });
            return OwnerAccount.createIfAbsent(bus);
        } finally {
            bus.startup().close();
        }
    }

    /** The configuration of the cache; invalid settings are reported and ignored. */
    private static CacheConfig cache(LakeConfig config, Backends backends, StepPrinter steps) {
        CacheConfig cache = CacheConfig.of(
                config.cache(), backends.redisUrl(), Runtime.getRuntime().maxMemory());
        cache.notices().forEach(notice -> notice(notice, steps));
        return cache.withSnapshotFile(config.data().resolve("cache").resolve("warm.snapshot"));
    }

    private static WebConfig web(LakeConfig config, EdgeConfig edge, String key, SampleFile sample, String version) {
        return new WebConfig(
                config.host(),
                config.port(),
                config.open(),
                edge,
                key,
                uploads(config),
                config.data().resolve("maps"),
                config.uploadBytes(),
                config.uploadQuota(),
                config.keepOriginals(),
                Optional.of(sample::get),
                version,
                config.oidc());
    }

    /** Port of the API. */
    public int port() {
        return process.port();
    }

    /** This process as other commands find it. */
    public RunningProcess process() {
        return process;
    }

    /** The access token, if this start created the owner's account; it is shown only once. */
    public Optional<String> token() {
        return token;
    }

    /** Makes a code that signs one browser in. @param validity how long it works */
    public String createCode(Duration validity) {
        return OwnerAccount.createCode(bus, validity);
    }

    /** Replaces the owner's access token, which ends all sessions. @return the new one */
    public String renewToken() {
        return OwnerAccount.renewToken(bus);
    }

    /** Blocks until the schema is no longer that of this version. @return why the process must stop */
    public String awaitSchemaChange() throws InterruptedException {
        var advice = new LinkedBlockingQueue<String>();
        bus.subscribe(StoreApi.SCHEMA_REPLACED, replaced -> advice.add(replaced.advice()));
        return "The server has stopped. " + advice.take();
    }

    /** Stops everything in reverse order; a second call waits for the first. */
    @Override
    public void close() {
        if (closing.compareAndSet(false, true)) {
            stop(closeables);
            closed.countDown();
            return;
        }
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void stop(Deque<AutoCloseable> closeables) {
        while (!closeables.isEmpty()) {
            try {
                closeables.pop().close();
            } catch (Exception e) {
                Logs.stopFailed(e);
            }
        }
    }
}
