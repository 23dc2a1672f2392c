package datapunk.lake.app.config;

import datapunk.lake.backup.BackupBucket;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.write.Retention;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.edge.Proxies;
import datapunk.lake.edge.outbound.Authorities;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.search.SearchConfig;
import datapunk.lake.web.oidc.OidcConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Configuration of the lake.
 *
 * @param data folder of everything that the lake stores, absolute
 * @param host address to listen on
 * @param port port to listen on; 0 takes a free one
 * @param open whether the API can be used without a token
 * @param edge how other machines reach the lake
 * @param oidc the OpenID Connect provider, if there is one
 * @param live the ways besides HTTP on which messages come
 * @param databaseUrl PostgreSQL to use; a private one when empty
 * @param databasePool number of connections for questions
 * @param resultBytes memory for the results of requests
 * @param redisUrl Redis to use; a private one when empty
 * @param cache settings of the cache by key, as they were given; the cache checks them and ignores invalid ones
 * @param uploadBytes largest upload
 * @param uploadQuota bytes of uploads that each member may keep; 0 for no limit
 * @param keepOriginals whether uploaded files stay after their import
 * @param maskSecrets whether passwords, tokens and card numbers in imported text are masked
 * @param search the embedding model, and whether it is used
 * @param backup when and where the lake backs itself up
 * @param storage cluster, point-in-time recovery and object storage
 * @param monitoring logs, traces and alerts
 */
public record LakeConfig(
        Path data,
        String host,
        int port,
        boolean open,
        EdgeConfig edge,
        Optional<OidcConfig> oidc,
        LiveConfig live,
        Optional<String> databaseUrl,
        int databasePool,
        long resultBytes,
        Optional<String> redisUrl,
        Map<String, String> cache,
        long uploadBytes,
        long uploadQuota,
        boolean keepOriginals,
        boolean maskSecrets,
        SearchConfig search,
        Backup backup,
        StorageConfig storage,
        MonitoringConfig monitoring) {

    private static final String CACHE = "lake.cache.";

    public LakeConfig {
        cache = Map.copyOf(cache);
    }

    /**
     * The configuration of this process: its environment, then {@code config/lake.properties} (or the file that
     * {@code LAKE_CONFIG} names), then {@code lake.properties} in the data folder.
     *
     * @throws ConfigException when a value is wrong
     */
    public static LakeConfig read(Map<String, String> environment) {
        return read(environment, _ -> {});
    }

    /** The same; {@code notices} gets a sentence for each setting or variable that has no effect. */
    public static LakeConfig read(Map<String, String> environment, Consumer<String> notices) {
        Path program = Path.of(System.getProperty("lake.home", "")).toAbsolutePath();
        Settings variables = Settings.of(environment, notices);
        Path usual = program.resolve("config/lake.properties");
        String named = SettingValues.unquoted("LAKE_CONFIG", environment.getOrDefault("LAKE_CONFIG", ""));
        Path file = named.isEmpty() ? usual : variables.path("LAKE_CONFIG", named, Path.of(""));
        if (!file.equals(usual) && !Files.exists(file)) {
            throw new ConfigException("LAKE_CONFIG points to " + file + ", which does not exist.");
        }
        Settings main = variables.with(file);
        Path data = main.data(program);
        Settings all = main.with(data.resolve("lake.properties"));
        all.checkData(data, program);
        IgnoredSettings.combinations(all).forEach(notices);
        return of(all, data, environment);
    }

    private static LakeConfig of(Settings s, Path data, Map<String, String> environment) {
        return new LakeConfig(
                data,
                s.text(Setting.HOST).orElse("127.0.0.1"),
                (int) s.number(Setting.PORT, 0, 65_535),
                s.flag(Setting.OPEN),
                edge(s, data),
                OidcSettings.read(s, data),
                LiveConfig.of(s, data),
                s.text(Setting.DATABASE_URL),
                (int) s.number(Setting.DATABASE_POOL, 1, 100),
                readResultBytes(s),
                ServerUrls.redis(s, data),
                s.withPrefix(CACHE),
                s.number(Setting.UPLOAD_BYTES, 1 << 20, 1L << 42),
                s.number(Setting.UPLOAD_QUOTA, 0, 1L << 50),
                s.flag(Setting.KEEP_ORIGINALS),
                s.flag(Setting.MASK_SECRETS),
                new SearchConfig(
                        data,
                        s.flag(Setting.SEARCH_MEANING),
                        s.text(Setting.SEARCH_MODEL).orElse(""),
                        environment),
                new Backup(
                        s.text(Setting.BACKUP_FOLDER)
                                .filter(text -> !BucketUrl.isUrl(text))
                                .flatMap(_ -> s.path(Setting.BACKUP_FOLDER, data))
                                .orElse(data.resolve("backups")),
                        new Retention((int) s.number(Setting.BACKUP_KEEP, 0, 1000), (int)
                                s.number(Setting.BACKUP_WEEKS, 0, 1000)),
                        (int) s.number(Setting.BACKUP_VERIFY_DAYS, 0, 3650),
                        true,
                        SavedSettings.of(s)),
                StorageConfig.of(s, data),
                MonitoringConfig.of(s, data));
    }

    /** The heap limits the value at start-up, because other commands run with another heap. */
    private static long readResultBytes(Settings s) {
        return s.text(Setting.RESULTS_BYTES).isEmpty()
                ? ResultMemory.defaultCapacity()
                : s.number(Setting.RESULTS_BYTES, 1 << 20, 1L << 40);
    }

    /** The budget for results; fails if it leaves too little of this process's heap for everything else. */
    public ResultMemory createResultMemory() {
        long most = Runtime.getRuntime().maxMemory() / 4 * 3;
        if (resultBytes > most) {
            throw new ConfigException("lake.results.bytes can be at most " + (most >> 20)
                    + "m, which is three quarters of the heap. Lower it, or raise LAKE_HEAP.");
        }
        return new ResultMemory(resultBytes, data.resolve("tmp"));
    }

    private static EdgeConfig edge(Settings s, Path data) {
        Optional<Path> certificate = s.path(Setting.TLS_CERTIFICATE, data);
        Optional<Path> key = s.path(Setting.TLS_KEY, data);
        if (certificate.isPresent() != key.isPresent()) {
            throw new ConfigException(
                    "Set both lake.tls.certificate and lake.tls.key, or neither. They can point to the same file.");
        }
        try {
            return new EdgeConfig(
                    certificate.map(file -> new EdgeConfig.Tls(file, key.orElseThrow())),
                    s.text(Setting.URL).map(EdgeConfig::parseUrl),
                    Proxies.parse(s.text(Setting.PROXIES).orElse("")),
                    EdgeConfig.Limits.parse(
                                    s.text(Setting.LIMIT_KEY).orElse(""),
                                    s.text(Setting.LIMIT_ADDRESS).orElse(""),
                                    s.text(Setting.LIMIT_WRONG).orElse(""))
                            .withPasswords(
                                    s.text(Setting.LIMIT_PASSWORD_ADDRESS).orElse(""),
                                    s.text(Setting.LIMIT_PASSWORD_NAME).orElse(""))
                            .withShare(s.text(Setting.LIMIT_SHARE).orElse("")),
                    s.path(Setting.SHARDS_CA, data).map(file -> Authorities.withFile("lake.shards.ca", file)));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Backups that the lake makes by itself.
     *
     * @param folder where they are, absolute, unless {@link ObjectsConfig#backups} names a bucket
     * @param verifyDays between two verifications; 0 when none are made
     * @param beforeUpdate whether one is made before a new version changes the schema
     * @param settings what they keep of the settings
     */
    public record Backup(
            Path folder, Retention retention, int verifyDays, boolean beforeUpdate, SavedSettings settings) {}

    /** Where backups are kept. */
    public BackupPlaces backupPlaces() {
        ObjectsConfig objects = storage.objects();
        return new BackupPlaces(
                data,
                objects.backups()
                        .<BackupTarget>map(
                                url -> new BackupBucket(objects.buckets().open(url)))
                        .orElseGet(() -> new BackupFolder(backup.folder())),
                objects.buckets());
    }

    /** The same configuration without a backup before an update. */
    public LakeConfig withoutBackup() {
        return new LakeConfig(
                data,
                host,
                port,
                open,
                edge,
                oidc,
                live,
                databaseUrl,
                databasePool,
                resultBytes,
                redisUrl,
                cache,
                uploadBytes,
                uploadQuota,
                keepOriginals,
                maskSecrets,
                search,
                new Backup(backup.folder(), backup.retention(), backup.verifyDays(), false, backup.settings()),
                storage,
                monitoring);
    }

    /** The same configuration without a token for the API. */
    public LakeConfig opened() {
        return new LakeConfig(
                data,
                host,
                port,
                true,
                edge,
                oidc,
                live,
                databaseUrl,
                databasePool,
                resultBytes,
                redisUrl,
                cache,
                uploadBytes,
                uploadQuota,
                keepOriginals,
                maskSecrets,
                search,
                backup,
                storage,
                monitoring);
    }

    /** The same configuration with another port. */
    public LakeConfig onPort(int other) {
        return new LakeConfig(
                data,
                host,
                other,
                open,
                edge,
                oidc,
                live,
                databaseUrl,
                databasePool,
                resultBytes,
                redisUrl,
                cache,
                uploadBytes,
                uploadQuota,
                keepOriginals,
                maskSecrets,
                search,
                backup,
                storage,
                monitoring);
    }
}
