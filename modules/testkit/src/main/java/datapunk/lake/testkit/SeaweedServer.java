package datapunk.lake.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** SeaweedFS as an S3 server on loopback. The variable {@code LAKE_TEST_SEAWEEDFS} has the path of {@code weed}. */
public final class SeaweedServer implements AutoCloseable {
    /** The access key that it accepts. */
    public static final String ACCESS_KEY = "test-access-key";

    /** Its secret. */
    public static final String SECRET_KEY = "test/secret+key";

    private static final Duration GUARD = TimeLimits.ofSeconds(180);
    private static final Duration STEP = Duration.ofMillis(200);
    private static final int PORTS = 9;

    private final Process process;
    private final List<Integer> ports =
            Stream.generate(FreePorts::one).distinct().limit(PORTS).toList();
    private final SelfSigned tls;

    /** Starts it with its files in this folder; skips the test without the variable. */
    public SeaweedServer(Path folder) throws IOException {
        String program = Objects.requireNonNullElse(System.getenv("LAKE_TEST_SEAWEEDFS"), "");
        Assumptions.assumeFalse(program.isEmpty(), "LAKE_TEST_SEAWEEDFS is not set to the path of weed");
        tls = SelfSigned.write(folder, "s3.test");
        Files.writeString(folder.resolve("s3.json"), """
                {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
                  "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}""".formatted(ACCESS_KEY, SECRET_KEY));
        String options = """
                server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.volumeSizeLimitMB=64
                -master.electionTimeout=1s -volume.max=500 -volume.minFreeSpace=100MiB -filer.localSocket=filer.sock
                -s3 -s3.ip.bind=127.0.0.1 -s3.config=s3.json -s3.port.iceberg=0 -s3.localSocket=s3.sock
                -s3.cert.file=fullchain.pem -s3.key.file=privkey.pem -s3.port=%d -s3.port.https=%d -s3.port.grpc=%d
                -master.port=%d -master.port.grpc=%d -volume.port=%d -volume.port.grpc=%d -filer.port=%d
                -filer.port.grpc=%d""".formatted(ports.toArray());
        List<String> words = new ArrayList<>(List.of(program));
        words.addAll(List.of(options.split("\\s+")));
        Path log = folder.resolve("weed.log");
        process = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Instant limit = Instant.now().plus(GUARD);
        while (!curl("first", "-X", "PUT").ok()) {
            if (!process.isAlive() || Instant.now().isAfter(limit)) {
                close();
                throw new IOException("SeaweedFS did not start: " + Files.readString(log));
            }
            LockSupport.parkNanos(STEP.toNanos());
        }
    }

    /** Its port for plain HTTP. */
    public int port() {
        return ports.getFirst();
    }

    /** Its port for HTTPS. */
    public int tlsPort() {
        return ports.get(1);
    }

    /** The self-signed certificate of that port. */
    public Path certificate() {
        return tls.certificate();
    }

    /** Creates a bucket, and returns its name. */
    public String createBucket() {
        String name = "b-" + UUID.randomUUID();
        request(name, "-X", "PUT");
        return name;
    }

    /**
     * Makes a signed request with curl, an independent client.
     *
     * @param path {@code BUCKET/KEY}, percent-encoded
     */
    public void request(String path, String... options) {
        var result = curl(path, options);
        assertTrue(result.ok(), result::toString);
    }

    private Shell.Result curl(String path, String... options) {
        List<String> words = new ArrayList<>(List.of("curl", "-fsS", "--noproxy", "*", "--path-as-is"));
        words.addAll(List.of("--aws-sigv4", "aws:amz:us-east-1:s3", "--user", ACCESS_KEY + ":" + SECRET_KEY));
        words.addAll(List.of("-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD"));
        words.addAll(List.of(options));
        words.add("http://127.0.0.1:" + port() + "/" + path);
        return Shell.run(words);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
