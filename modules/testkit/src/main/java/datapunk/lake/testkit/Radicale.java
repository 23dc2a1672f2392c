package datapunk.lake.testkit;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/** Debian's Radicale on loopback, which serves CalDAV and CardDAV. Its users have the same password. */
public final class Radicale implements AutoCloseable {
    /** The password of every user. */
    public static final String PASSWORD = "Rq4-blaue-Tür";

    private final Path folder;
    private final int port = FreePorts.one();

    private final Process process;

    /** Starts a server with its files in a folder, and with further options. */
    public Radicale(Path folder, String... options) throws IOException {
        this.folder = Files.createDirectories(folder);
        Files.writeString(folder.resolve("users"), "");
        Files.writeString(folder.resolve("config"), """
        [server]
        hosts = 127.0.0.1:%d
        [auth]
        type = htpasswd
        htpasswd_filename = users
        htpasswd_encryption = plain
        delay = 0
        [rights]
        type = owner_only
        [storage]
        filesystem_folder = data
        [logging]
        level = info
        """.formatted(port));
        List<String> command = new ArrayList<>(List.of("radicale", "--config", "config"));
        command.addAll(List.of(options));
        process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        Instant limit = Instant.now().plus(TimeLimits.ofSeconds(60));
        while (countLogLines("Radicale server ready") == 0) {
            if (!process.isAlive() || Instant.now().isAfter(limit)) {
                close();
                throw new IOException("Radicale did not start: " + Files.readString(folder.resolve("log")));
            }
            LockSupport.parkNanos(10_000_000);
        }
    }

    /** Returns its port. */
    public int port() {
        return port;
    }

    /** Returns its address without TLS. */
    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Adds a user, and returns the name. */
    public String addUser() throws IOException {
        String user = UUID.randomUUID().toString();
        Files.writeString(folder.resolve("users"), user + ":" + PASSWORD + "\n", StandardOpenOption.APPEND);
        return user;
    }

    /** Sends a request for {@code USER/COLLECTION/FILE} as that user. A PUT without a file creates a collection, and the method {@code PROPFIND 1} lists one. */
    public String send(String method, String path, String body) {
        byte[] secret = (path.split("/", 2)[0] + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8);
        var request = HttpRequest.newBuilder(URI.create(url() + "/" + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(secret))
                .header("Depth", method.endsWith(" 1") ? "1" : "0")
                .method(method.split(" ", 2)[0], HttpRequest.BodyPublishers.ofString(body));
        // Radicale closes every connection without saying so, which a shared client would notice too late.
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                    .join();
            if (response.statusCode() >= 300) {
                throw new IllegalStateException(response + ": " + response.body());
            }
            return response.body();
        }
    }

    /** Deletes the sync tokens of {@code USER/COLLECTION}, and its memory of deleted files. */
    public void expireTokens(String collection) {
        Shell.run(List.of("rm", "-r", folder + "/data/collection-root/" + collection + "/.Radicale.cache"));
    }

    /** Counts the lines of its log that contain a text. */
    public long countLogLines(String text) throws IOException {
        return Files.readAllLines(folder.resolve("log"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.contains(text))
                .count();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
