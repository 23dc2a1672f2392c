package datapunk.lake.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;

/** A real Redis master, a replica and three sentinels. All require TLS, a client certificate and a password. */
public final class SentinelRedis implements AutoCloseable {
    private static final String PASSWORD = "p@ss/word";
    private static final Duration GUARD = TimeLimits.ofSeconds(120);
    private static final Duration STEP = Duration.ofMillis(50);

    private final Path folder;
    private final SelfSigned tls;
    private final Map<Integer, Process> processes = new HashMap<>();
    private final List<Integer> sentinels = new ArrayList<>();
    private final int master;
    private final int replica;

    /** Starts them with their files in this folder; skips the test where Redis is not installed. */
    public SentinelRedis(Path folder) throws IOException {
        Assumptions.assumeTrue(
                Shell.run(List.of("sh", "-c", "command -v redis-server && command -v redis-cli"))
                        .ok(),
                "no redis-server on this machine");
        this.folder = folder;
        tls = SelfSigned.write(folder, "redis");
        String server = "save \"\"\nrepl-diskless-sync-delay 0\nmasterauth " + PASSWORD + "\n";
        master = start(server);
        replica = start(server + "replicaof 127.0.0.1 " + master);
        until(() -> run(replica, "info", "replication").contains("master_link_status:up"));
        for (int i = 0; i < 3; i++) {
            sentinels.add(start("""
                    sentinel monitor lake 127.0.0.1 %d 2
                    sentinel auth-pass lake %s
                    sentinel down-after-milliseconds lake 1000
                    sentinel failover-timeout lake 2000
                    """.formatted(master, PASSWORD), "--sentinel"));
        }
    }

    private int start(String settings, String... flags) throws IOException {
        int port = FreePorts.one();
        Path home = Files.createDirectories(folder.resolve("redis-" + port));
        Path file = Files.writeString(home.resolve("redis.conf"), """
                bind 127.0.0.1
                port 0
                tls-port %d
                tls-replication yes
                tls-cert-file "%s"
                tls-ca-cert-file "%2$s"
                tls-key-file "%s"
                dir "%s"
                requirepass %s
                %s
                """.formatted(
                        port, tls.certificate(), tls.key(), home, PASSWORD, settings));
        var command = new ArrayList<>(List.of("redis-server", file.toString()));
        command.addAll(List.of(flags));
        processes.put(
                port,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("log").toFile())
                        .start());
        until(() -> run(port, "ping").equals("PONG"));
        return port;
    }

    /** The value for {@code lake.redis.url}, with the certificate files as options. */
    public String url() {
        return sentinels.stream()
                        .map(port -> "127.0.0.1:" + port)
                        .collect(Collectors.joining(",", "rediss+sentinel://:p%40ss%2Fword@", "/lake"))
                + "?ssl_ca_certs=%s&ssl_certfile=%1$s&ssl_keyfile=%s".formatted(tls.certificate(), tls.key());
    }

    /** The port of the server that starts as the master. */
    public int master() {
        return master;
    }

    /** The port of the server that starts as the replica. */
    public int replica() {
        return replica;
    }

    /** The ports of the sentinels, in the order of the URL. */
    public List<Integer> sentinels() {
        return List.copyOf(sentinels);
    }

    /** Waits until the sentinels know each other and the replica, so that they can fail over. */
    public void awaitQuorum() {
        for (int port : sentinels) {
            until(() -> run(port, "info", "sentinel").contains("slaves=1,sentinels=3"));
        }
    }

    /** The output of {@code redis-cli} for a command. */
    public String run(int port, String... words) {
        var command = new ArrayList<>(List.of("redis-cli", "--no-auth-warning", "-a", PASSWORD, "--tls"));
        command.addAll(List.of(
                "--cacert",
                tls.certificate().toString(),
                "--cert",
                tls.certificate().toString()));
        command.addAll(List.of("--key", tls.key().toString(), "-p", String.valueOf(port)));
        command.addAll(List.of(words));
        return Shell.run(command).output().strip();
    }

    /** Sends {@code KILL}, {@code STOP} or {@code CONT} to the process on a port. */
    public void signal(int port, String name) {
        Process process = Objects.requireNonNull(processes.get(port));
        assertTrue(Shell.run(List.of("kill", "-" + name, String.valueOf(process.pid())))
                .ok());
    }

    private static void until(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - start < GUARD.toNanos(), "Redis did not reach the expected state");
            LockSupport.parkNanos(STEP.toNanos());
        }
    }

    @Override
    public void close() {
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    }
}
