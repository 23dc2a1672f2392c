package datapunk.lake.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A private PostgreSQL with PostGIS: a child process made from the system's programs, with its data under a folder,
 * listening on a loopback port only. When it dies while we run, it is started again on the same port; when we die, the
 * next start finds it and stops it first. Start it from a platform thread.
 */
public final class PrivatePostgres implements AutoCloseable, SharedServer.SupervisedServer {
    /** Name of the database's owner. */
    public static final String USER = "lake";

    /** Name of the database. */
    public static final String DATABASE = "lake";

    private static final String HOST = "127.0.0.1";
    private static final long READY_WITHIN_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int PORTS_TRIED = 3;
    private static final List<String> SIGNALS = List.of("INT", "QUIT");

    private final FolderLock folderLock;
    private final PostgresFolder folder;
    private final String password;
    /** Where a server that only this process may read keeps its port. */
    private Optional<PostgresFolder> isolation = Optional.empty();

    private int port;
    private @Nullable SupervisedProcess supervisedProcess;

    private PrivatePostgres(FolderLock folderLock, PostgresFolder folder) throws IOException {
        this.folderLock = folderLock;
        this.folder = folder;
        this.password = folder.secret();
    }

    /** Starts it with its files in `home/postgres`, which are created at the first start. */
    public static PrivatePostgres start(Path home, ServerSettings settings) {
        return start(home, settings, ServerSearch.ofThisMachine());
    }

    /** Starts one with its files in exactly this folder, not in a subfolder. */
    public static PrivatePostgres startIn(Path folder, ServerSettings settings) {
        return launched(FolderLock.acquire(folder), folder, settings, ServerSearch.ofThisMachine(), false);
    }

    /**
     * Starts the existing server of a folder read-only, on a port that its usual clients do not know. The caller must
     * hold the folder's lock, and must see to it that the server is stopped after a kill.
     *
     * @param scratch a temporary folder
     */
    public static PrivatePostgres startIsolated(Path folder, Path scratch) throws IOException, SQLException {
        try (var lock = FolderLock.acquire(scratch)) {
            var server = new PrivatePostgres(lock, new PostgresFolder(folder));
            server.isolation = Optional.of(new PostgresFolder(scratch));
            server.launch(ServerSettings.forLake(), ServerSearch.ofThisMachine(), false);
            return server;
        }
    }

    static PrivatePostgres start(Path home, ServerSettings settings, ServerSearch search) {
        Path folder = folderOf(home);
        return launched(FolderLock.acquire(folder), folder, settings, search, false);
    }

    /**
     * Shares the server of this folder with other processes. One of them supervises it. When that one leaves or dies,
     * another takes over, and the last one to leave stops the server. A server that still runs is used and not started
     * again.
     */
    public static SharedServer share(Path home, ServerSettings settings) {
        return SharedServer.join(new SharedPostgres(folderOf(home), settings));
    }

    /** Supervises the server of this folder; starts it unless it runs already. */
    static PrivatePostgres supervise(FolderLock folderLock, Path folder, ServerSettings settings) {
        return launched(folderLock, folder, settings, ServerSearch.ofThisMachine(), true);
    }

    private static PrivatePostgres launched(
            FolderLock folderLock, Path folder, ServerSettings settings, ServerSearch search, boolean takeOver) {
        @Nullable PrivatePostgres started = null;
        try {
            PrivatePostgres server = new PrivatePostgres(folderLock, new PostgresFolder(folder));
            server.launch(settings, search, takeOver);
            started = server;
            return server;
        } catch (IOException e) {
            throw new ServerException("Cannot start PostgreSQL in " + folder + ": " + e, e);
        } catch (SQLException e) {
            throw new ServerException(
                    "PostgreSQL in " + folder + " is running but could not be initialised: " + e.getMessage(), e);
        } finally {
            if (started == null) {
                folderLock.close();
            }
        }
    }

    /** The folder with the files of the server with this home. It may be moved while the server is stopped. */
    public static Path folderOf(Path home) {
        return home.toAbsolutePath().normalize().resolve("postgres");
    }

    /** Whether a process uses the server with its files in this folder. */
    public static boolean isUsed(Path folder) {
        try {
            return UsageLock.isHeld(folder);
        } catch (IOException e) {
            throw new ServerException("Cannot use the folder " + folder + ": " + e, e);
        }
    }

    /** Stops a server that a killed lake or test left running under the folder, if there is one. */
    public static void stopOrphan(Path home) {
        stopOrphanIn(folderOf(home));
    }

    /** The same for a server with its files in exactly this folder. */
    public static void stopOrphanIn(Path folder) {
        try {
            new PostgresFolder(folder).stopOrphan();
        } catch (IOException e) {
            throw new ServerException("Cannot inspect the leftover server in " + folder + ": " + e, e);
        }
    }

    /** Always the loopback address. */
    public String host() {
        return HOST;
    }

    /** Port, the same for the whole life of this object. */
    public int port() {
        return port;
    }

    /** Name of the database. */
    public String database() {
        return DATABASE;
    }

    /** Name of the role, owner of the database and superuser of this server. */
    public String user() {
        return USER;
    }

    /** Password of the role. */
    public String password() {
        return password;
    }

    /** The URL, which contains the password: for configuration, never for logs or the JDBC driver manager. */
    @Override
    public String url() {
        return url(port, password);
    }

    static String url(int port, String password) {
        return "postgresql://" + USER + ":" + password + "@" + HOST + ":" + port + "/" + DATABASE;
    }

    /** Process id of the current postmaster. */
    public long pid() {
        return running().pid();
    }

    /** Whether the server's process runs now. */
    public boolean isAlive() {
        return running().isAlive();
    }

    /** How often it died and was started again. */
    public int restarts() {
        return running().restarts();
    }

    /** Stops supervising the server, which continues to run. */
    @Override
    public void detach() {
        running().detach();
        folderLock.close();
    }

    /** Fast shutdown: ends all sessions; everything committed is on disk. */
    @Override
    public void stop() {
        running().stop();
        folderLock.close();
    }

    @Override
    public void close() {
        stop();
    }

    private SupervisedProcess running() {
        if (supervisedProcess == null) {
            throw new IllegalStateException("PostgreSQL has not been started");
        }
        return supervisedProcess;
    }

    private void launch(ServerSettings settings, ServerSearch search, boolean takeOver)
            throws IOException, SQLException {
        ServerSearch.Postgres postgres = folder.installation(search);
        OsAccount account = folder.account();
        Optional<SupervisedProcess> taken = takeOver ? takenOver(postgres, account, settings) : Optional.empty();
        if (taken.isEmpty()) {
            folder.stopOrphan();
            folder.create(postgres, account, settings);
        }
        SupervisedProcess server = taken.isPresent() ? taken.get() : firstAlive(postgres, account, settings);
        supervisedProcess = server;
        boolean prepared = false;
        try {
            if (isolation.isEmpty()) {
                prepare();
            }
            prepared = true;
        } finally {
            if (!prepared) {
                server.stop();
            }
        }
        server.watch();
    }

    /** The server that already runs in this folder, once it answers. */
    private Optional<SupervisedProcess> takenOver(
            ServerSearch.Postgres postgres, OsAccount account, ServerSettings settings) throws IOException {
        Optional<ProcessHandle> running = folder.running();
        OptionalInt known = PortFile.read(folder.portFile());
        if (running.isEmpty() || known.isEmpty()) {
            return Optional.empty();
        }
        port = known.getAsInt();
        var candidate =
                new SupervisedProcess("postgres", command(postgres, account, settings), folder.log(), SIGNALS, running);
        return answers(candidate) ? Optional.of(candidate) : Optional.empty();
    }

    /** Starts the server, on another port if the remembered one was taken in the meantime. */
    private SupervisedProcess firstAlive(ServerSearch.Postgres postgres, OsAccount account, ServerSettings settings)
            throws IOException {
        Path portFile = isolation.orElse(folder).portFile();
        port = PortFile.readOrChoose(portFile);
        for (int attempt = 1; ; attempt++) {
            SupervisedProcess candidate =
                    new SupervisedProcess("postgres", command(postgres, account, settings), folder.log(), SIGNALS);
            if (answers(candidate)) {
                return candidate;
            }
            if (attempt == PORTS_TRIED || !candidate.endOfLog().contains("could not bind")) {
                throw new ServerException("PostgreSQL exited during startup. End of its log: " + candidate.endOfLog());
            }
            port = PortFile.choose(portFile);
        }
    }

    private List<String> command(ServerSearch.Postgres postgres, OsAccount account, ServerSettings settings)
            throws IOException {
        var words = account.command(
                postgres.bin().resolve("postgres"), "-D", folder.data().toString());
        words.addAll(PostgresOptions.of(settings, port, Files.isDirectory(Path.of("/proc"))));
        words.addAll(PostgresOptions.statementStatistics(postgres.bin()));
        folder.parameters().forEach(parameter -> words.addAll(List.of("-c", parameter)));
        if (isolation.isPresent()) {
            words.addAll(List.of("-c", "default_transaction_read_only=on"));
        }
        return words;
    }

    /** True when it accepts connections, false when its process ended. */
    private boolean answers(SupervisedProcess candidate) {
        long deadline = System.nanoTime() + READY_WITHIN_NANOS;
        boolean decided = false;
        try {
            while (!candidate.endedWithin(30)) {
                try (Connection ignored = connect(port, password, "postgres")) {
                    decided = true;
                    return true;
                } catch (SQLException e) {
                    if (System.nanoTime() > deadline) {
                        throw new ServerException(
                                "PostgreSQL did not accept connections within ten minutes: " + e.getMessage(), e);
                    }
                }
            }
            decided = true;
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServerException("Interrupted while PostgreSQL was starting.", e);
        } finally {
            if (!decided) {
                candidate.stop();
            }
        }
    }

    private void prepare() throws SQLException {
        try (Connection admin = connect("postgres")) {
            if (!yes(admin, "select exists (select from pg_database where datname = 'lake')")) {
                execute(admin, "create database lake");
            }
            compress(admin, "default_toast_compression");
            compress(admin, "wal_compression");
            execute(admin, "select pg_reload_conf()");
        }
        try (Connection lake = connect(DATABASE)) {
            execute(lake, "create extension if not exists postgis");
        }
    }

    /** Uses lz4 for a setting if this PostgreSQL was built with it. */
    private static void compress(Connection admin, String setting) throws SQLException {
        String offered = "select exists (select from pg_settings where name = '" + setting
                + "' and 'lz4' = any(enumvals) and setting <> 'lz4')";
        if (yes(admin, offered)) {
            execute(admin, "alter system set " + setting + " = 'lz4'");
        }
    }

    private static boolean yes(Connection connection, String question) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(question)) {
            return rows.next() && rows.getBoolean(1);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Connects during the start, when a busy machine may take long to respond. */
    private Connection connect(String database) throws SQLException {
        return connect(port, password, database, TimeUnit.NANOSECONDS.toSeconds(READY_WITHIN_NANOS));
    }

    static Connection connect(int port, String password, String database) throws SQLException {
        return connect(port, password, database, 5);
    }

    private static Connection connect(int port, String password, String database, long seconds) throws SQLException {
        var properties = new Properties();
        properties.setProperty("user", USER);
        properties.setProperty("password", password);
        properties.setProperty("connectTimeout", Long.toString(seconds));
        properties.setProperty("sslResponseTimeout", Long.toString(seconds * 1000));
        return DriverManager.getConnection("jdbc:postgresql://" + HOST + ":" + port + "/" + database, properties);
    }
}
