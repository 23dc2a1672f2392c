package datapunk.lake.servers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * A private Redis, used only as a cache: it writes nothing to disk, evicts the least recently used keys and listens on
 * a loopback port only. Start it from a platform thread.
 */
public final class PrivateRedis implements AutoCloseable, SharedServer.SupervisedServer {
    private static final String HOST = "127.0.0.1";
    private static final long READY_WITHIN_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final List<String> SIGNALS = List.of("TERM", "KILL");

    private final FolderLock folderLock;
    private final int port;
    private final String password;
    private final SupervisedProcess supervisedProcess;

    private PrivateRedis(FolderLock folderLock, int port, String password, SupervisedProcess supervisedProcess) {
        this.folderLock = folderLock;
        this.port = port;
        this.password = password;
        this.supervisedProcess = supervisedProcess;
    }

    /** Starts it with its files in `home/redis`; empty when no redis-server is installed. */
    public static Optional<PrivateRedis> start(Path home, ServerSettings settings) {
        return start(home, settings, ServerSearch.ofThisMachine());
    }

    static Optional<PrivateRedis> start(Path home, ServerSettings settings, ServerSearch search) {
        Optional<ServerSearch.Redis> found = search.redis();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Path folder = folder(home);
        FolderLock folderLock = FolderLock.acquire(folder);
        return Optional.of(launched(folderLock, folder, found.get(), settings, false));
    }

    /**
     * Shares the server of this folder with other processes, as {@link PrivatePostgres#share} does; empty when no
     * redis-server is installed.
     */
    public static Optional<SharedServer> share(Path home, ServerSettings settings) {
        return ServerSearch.ofThisMachine()
                .redis()
                .map(found -> SharedServer.join(new SharedRedis(folder(home), found, settings)));
    }

    /** Supervises the server of this folder; starts it unless it runs already. */
    static PrivateRedis supervise(
            FolderLock folderLock, Path folder, ServerSearch.Redis found, ServerSettings settings) {
        return launched(folderLock, folder, found, settings, true);
    }

    private static Path folder(Path home) {
        return home.toAbsolutePath().normalize().resolve("redis");
    }

    private static PrivateRedis launched(
            FolderLock folderLock, Path folder, ServerSearch.Redis found, ServerSettings settings, boolean takeOver) {
        boolean started = false;
        try {
            PrivateRedis redis = launch(folderLock, folder, found.program(), settings, takeOver);
            started = true;
            return redis;
        } catch (IOException e) {
            throw new ServerException("Cannot start Redis in " + folder + ": " + e, e);
        } finally {
            if (!started) {
                folderLock.close();
            }
        }
    }

    /** Stops a server that a killed lake or test left running under the folder, if there is one. */
    public static void stopOrphan(Path home) {
        Path folder = folder(home);
        try {
            Orphan.stop(folder.resolve("pid"), folder, SIGNALS);
        } catch (IOException e) {
            throw new ServerException("Cannot inspect the leftover server in " + folder + ": " + e, e);
        }
    }

    private static PrivateRedis launch(
            FolderLock folderLock, Path folder, Path program, ServerSettings settings, boolean takeOver)
            throws IOException {
        String password = password(folder, settings);
        List<String> command =
                List.of(program.toString(), folder.resolve("redis.conf").toString());
        OptionalInt known = PortFile.read(folder.resolve("port"));
        if (takeOver && known.isPresent() && ping(known.getAsInt(), password)) {
            Optional<ProcessHandle> running = Orphan.find(folder.resolve("pid"), folder);
            if (running.isPresent()) {
                var supervisedProcess =
                        new SupervisedProcess("redis", command, folder.resolve("server.log"), SIGNALS, running);
                var redis = new PrivateRedis(folderLock, known.getAsInt(), password, supervisedProcess);
                supervisedProcess.watch();
                return redis;
            }
        }
        Orphan.stop(folder.resolve("pid"), folder, SIGNALS);
        int port = PortFile.readOrChoose(folder.resolve("port"));
        Path config = folder.resolve("redis.conf");
        SecretFile.writePrivately(config, configuration(folder, port, password, settings));
        SupervisedProcess supervisedProcess =
                new SupervisedProcess("redis", command, folder.resolve("server.log"), SIGNALS);
        var redis = new PrivateRedis(folderLock, port, password, supervisedProcess);
        redis.awaitReady();
        supervisedProcess.watch();
        return redis;
    }

    private static String configuration(Path folder, int port, String password, ServerSettings settings) {
        return String.join(
                        "\n",
                        "bind " + HOST,
                        "port " + port,
                        "protected-mode yes",
                        password.isEmpty() ? "" : "requirepass " + password,
                        "save \"\"",
                        "appendonly no",
                        "maxmemory " + settings.redisMegabytes() + "mb",
                        "maxmemory-policy allkeys-lru",
                        "dir " + quoted(folder),
                        "pidfile " + quoted(folder.resolve("pid")),
                        "daemonize no",
                        "logfile \"\"")
                + "\n";
    }

    private static String quoted(Path path) {
        return "\"" + path.toString().replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    /** Always the loopback address. */
    public String host() {
        return HOST;
    }

    /** Port, the same for the whole life of this object. */
    public int port() {
        return port;
    }

    /** Password; empty only for temporary servers of tests. */
    public String password() {
        return password;
    }

    /** The URL, which contains the password: for configuration, never for logs. */
    @Override
    public String url() {
        return url(port, password);
    }

    static String url(int port, String password) {
        return "redis://" + (password.isEmpty() ? "" : ":" + password + "@") + HOST + ":" + port;
    }

    static String password(Path folder, ServerSettings settings) throws IOException {
        return settings.durable() ? SecretFile.readOrCreate(folder.resolve("secret")) : "";
    }

    /** Process id of the current server. */
    public long pid() {
        return supervisedProcess.pid();
    }

    /** How often it died and was started again. */
    public int restarts() {
        return supervisedProcess.restarts();
    }

    /** Stops supervising the server, which continues to run. */
    @Override
    public void detach() {
        supervisedProcess.detach();
        folderLock.close();
    }

    /** Stops it; its content is lost. */
    @Override
    public void stop() {
        supervisedProcess.stop();
        folderLock.close();
    }

    @Override
    public void close() {
        stop();
    }

    private void awaitReady() {
        long deadline = System.nanoTime() + READY_WITHIN_NANOS;
        boolean ready = false;
        try {
            while (!ready) {
                if (supervisedProcess.endedWithin(20) || System.nanoTime() > deadline) {
                    throw new ServerException("Redis did not start. End of its log: " + supervisedProcess.endOfLog());
                }
                ready = ping(port, password);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServerException("Interrupted while Redis was starting.", e);
        } finally {
            if (!ready) {
                supervisedProcess.stop();
            }
        }
    }

    /** Whether a Redis with this password answers. */
    static boolean ping(int port, String password) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(HOST, port), 1000);
            socket.setSoTimeout(2000);
            String words = (password.isEmpty() ? "" : "AUTH " + password + "\r\n") + "PING\r\nQUIT\r\n";
            socket.getOutputStream().write(words.getBytes(StandardCharsets.US_ASCII));
            var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            return lines.lines().anyMatch("+PONG"::equals);
        } catch (IOException | java.io.UncheckedIOException e) {
            return false;
        }
    }

    /** A private Redis that processes share. */
    private record SharedRedis(Path folder, ServerSearch.Redis program, ServerSettings settings)
            implements SharedServer.ServerType {

        @Override
        public Optional<String> findUrl() throws IOException {
            OptionalInt port = PortFile.read(folder.resolve("port"));
            if (port.isEmpty() || settings.durable() && !Files.exists(folder.resolve("secret"))) {
                return Optional.empty();
            }
            String password = password(folder, settings);
            return ping(port.getAsInt(), password)
                    ? Optional.of(PrivateRedis.url(port.getAsInt(), password))
                    : Optional.empty();
        }

        @Override
        public SharedServer.SupervisedServer supervise(FolderLock folderLock) {
            return PrivateRedis.supervise(folderLock, folder, program, settings);
        }

        @Override
        public void stopOrphan() {
            PrivateRedis.stopOrphan(folder.resolve("..").normalize());
        }
    }
}
