package datapunk.lake.bench.process;

import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.testkit.FreePorts;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A lake in a separate process, started from its jar and used through its API. */
public final class LakeProcess implements AutoCloseable {
    private static final int LEDGER_MILLIS = 250;

    /** A busy lake updates its metrics within this time. */
    private static final int REPORT_MILLIS = 2_500;

    private static final Set<String> RUNNING = Set.of("queued", "running", "waiting");
    private static final Duration TIMEOUT = TimeLimits.ofSeconds(120);
    private static final Duration DERIVING_LIMIT = Duration.ofMinutes(30);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    private final Process process;
    private final int port;
    private final String key;
    private final double readySeconds;
    private final Path data;

    private LakeProcess(Process process, Path data, int port, String key, double readySeconds) {
        this.process = process;
        this.data = data;
        this.port = port;
        this.key = key;
        this.readySeconds = readySeconds;
    }

    /** Starts the jar on a data folder against a database and waits until it is ready. */
    public static LakeProcess start(Path jar, List<String> flags, Path data, Map<String, String> settings)
            throws IOException, InterruptedException {
        Files.createDirectories(data);
        List<String> command = Stream.of(
                        Stream.of(Path.of(System.getProperty("java.home"), "bin", "java")
                                .toString()),
                        flags.stream(),
                        Stream.of(TimeLimits.JVM_OPTION, "-jar", jar.toString(), "up"))
                .flatMap(s -> s)
                .toList();
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.redirectOutput(data.resolve("bench.out").toFile());
        builder.environment().put("LAKE_DATA", data.toString());
        builder.environment().put("LAKE_PORT", "0");
        builder.environment().putAll(settings);
        Path serverFile = data.resolve("run/server.properties");
        Files.deleteIfExists(serverFile);
        long startNanos = System.nanoTime();
        Process process = builder.start();
        try {
            while (!Files.exists(serverFile)) {
                if (process.waitFor(5, TimeUnit.MILLISECONDS)) {
                    throw new IOException("the lake did not start: " + Files.readString(data.resolve("bench.out")));
                }
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            throw e;
        }
        double ready = (System.nanoTime() - startNanos) / 1e9;
        var properties = new Properties();
        try (var in = Files.newBufferedReader(serverFile)) {
            properties.load(in);
        }
        return new LakeProcess(
                process, data, Integer.parseInt(properties.getProperty("port")), properties.getProperty("key"), ready);
    }

    /** Its process id. */
    public long pid() {
        return process.pid();
    }

    /** A port on which nothing listens now. */
    public static int freePort() {
        return FreePorts.one();
    }

    /** The port of its API. */
    public int port() {
        return port;
    }

    /** Imports the demo's sample with its fixed end, so that every run has the same data, and returns the report. */
    public JsonObject importSample() throws IOException, InterruptedException {
        Path archive = Files.createDirectories(data.resolve("sample")).resolve("eleven-years.zip");
        SampleTakeout.writeDemo(archive, SamplePeriod.FIXED);
        return awaitEnd(
                new StartedImport(post("/api/imports/sample", new JsonObject()).getString("id"), key));
    }

    /** Sends JSON as the owner. @return the answer */
    public JsonObject post(String path, JsonObject body) throws IOException, InterruptedException {
        return post(path, key, body);
    }

    /** The same with another token. */
    public JsonObject post(String path, String token, JsonObject body) throws IOException, InterruptedException {
        return new JsonObject(Buffer.buffer(send("POST", path, token, BodyPublishers.ofString(body.encode()))
                .body()));
    }

    /** Its address, without a slash at the end. */
    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Seconds from the start of the process until it was ready. */
    public double readySeconds() {
        return readySeconds;
    }

    /** The key that signs in the owner of this machine. */
    public String key() {
        return key;
    }

    /** An import that was started. */
    public record StartedImport(String id, String token) {}

    /** Starts to import a local file. */
    public StartedImport importFile(Path file) throws IOException, InterruptedException {
        return importFiles(List.of(file));
    }

    /** Starts to import local files together. */
    public StartedImport importFiles(List<Path> files) throws IOException, InterruptedException {
        var paths = new JsonArray(files.stream().map(Path::toString).toList());
        return started(key, new JsonObject().put("paths", paths).encode());
    }

    /** Undoes an import and waits until that is done. */
    public void undo(String id) throws IOException, InterruptedException {
        send("DELETE", "/api/imports/" + id, key, BodyPublishers.noBody());
    }

    /** Uploads a file, as the page does. Not part of the measurement. @return the id of the upload */
    public String upload(Path file, String token) throws IOException, InterruptedException {
        var announced =
                new JsonObject().put("name", file.getFileName().toString()).put("size", Files.size(file));
        byte[] begun = send("POST", "/api/uploads", token, BodyPublishers.ofString(announced.encode()))
                .body();
        String id = new JsonObject(Buffer.buffer(begun)).getString("id");
        send("PATCH", "/api/uploads/" + id + "?offset=0", token, BodyPublishers.ofFile(file));
        return id;
    }

    /** Starts to import an uploaded file. */
    public StartedImport importUpload(String id, String token) throws IOException, InterruptedException {
        String body = "{\"uploads\":[{\"id\":\"" + id + "\"}]}";
        return started(token, body);
    }

    private StartedImport started(String token, String body) throws IOException, InterruptedException {
        byte[] answer = send("POST", "/api/imports", token, BodyPublishers.ofString(body))
                .body();
        return new StartedImport(new JsonObject(Buffer.buffer(answer)).getString("id"), token);
    }

    /** Seconds that the lake has spent on working out days, and how often it did. It reports them every few seconds. */
    public double[] days() throws IOException, InterruptedException {
        String page = metrics();
        return new double[] {
            value(page, "lake_stage_seconds_total{stage=\"days\"}"),
            value(page, "lake_stage_batches_total{stage=\"days\"}")
        };
    }

    private static double value(String page, String name) {
        return page.lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** Whether everything is worked out that is derived from what was imported. */
    public boolean isUpToDate() throws IOException, InterruptedException {
        return value(metrics(), "lake_consumer_behind") == 0;
    }

    /** Waits until the timeline, and an account's mail index and media scan, have caught up with its imports. */
    public void awaitDerived(String token) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + DERIVING_LIMIT.toNanos();
        while (!isUpToDate()
                || json("/api/mail/threads", token).getBoolean("indexing")
                || json("/api/media/status", token).getBoolean("locating")) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("The background work did not end.");
            }
            pause(200);
        }
    }

    /** Waits for the stored route tiles, which are drawn a minute after an import. The timeline must be derived. */
    public void awaitRouteTiles() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + DERIVING_LIMIT.toNanos();
        do {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("The route tiles were not drawn.");
            }
            pause(REPORT_MILLIS);
        } while (value(metrics(), "lake_route_tile_jobs") > 0);
    }

    /** Changes a region of the cache until the next start. */
    public void changeCache(String region, JsonObject change) throws IOException, InterruptedException {
        patch("/api/cache/regions/" + region, change);
    }

    /** Sends a change as the owner. */
    public void patch(String path, JsonObject change) throws IOException, InterruptedException {
        send("PATCH", path, key, BodyPublishers.ofString(change.encode()));
    }

    /** The ledger of an import. */
    public JsonObject ledger(StartedImport started) throws IOException, InterruptedException {
        return json("/api/imports/" + started.id, started.token);
    }

    /** Waits until an import has ended. @return its ledger */
    public JsonObject awaitEnd(StartedImport started) throws IOException, InterruptedException {
        JsonObject ledger = ledger(started);
        while (isRunning(ledger)) {
            pause(LEDGER_MILLIS);
            ledger = ledger(started);
        }
        return ledger;
    }

    /** Whether an import with this ledger goes on. */
    public static boolean isRunning(JsonObject ledger) {
        return RUNNING.contains(ledger.getString("status"));
    }

    /** A JSON answer. */
    public JsonObject json(String path, String token) throws IOException, InterruptedException {
        return new JsonObject(get(path, token));
    }

    /** The body of a response. */
    public Buffer get(String path, String token) throws IOException, InterruptedException {
        return Buffer.buffer(send("GET", path, token, BodyPublishers.noBody()).body());
    }

    /** Seconds until the whole answer has arrived. */
    public double seconds(String path) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        send("GET", path, key, BodyPublishers.noBody());
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /** The metrics page. */
    public String metrics() throws IOException, InterruptedException {
        return new String(send("GET", "/metrics", key, BodyPublishers.noBody()).body());
    }

    /** Waits, but not longer than the process lives. */
    public void pause(int millis) throws InterruptedException {
        process.waitFor(millis, TimeUnit.MILLISECONDS);
    }

    /** Whether its process exists, even if it is suspended. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends it a signal by name, such as STOP or CONT. */
    public void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid()).start().waitFor();
    }

    /** kill -9. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
        http.shutdownNow();
    }

    /**
     * Sends a request and returns any response, also an error.
     *
     * @param headers names and values, alternating
     */
    public CompletableFuture<HttpResponse<byte[]>> ask(String method, String path, String body, String... headers) {
        return ask(TIMEOUT, method, path, body, headers);
    }

    /** The same with another time limit. */
    public CompletableFuture<HttpResponse<byte[]>> ask(
            Duration timeout, String method, String path, String body, String... headers) {
        var request = HttpRequest.newBuilder(URI.create(url() + path))
                .timeout(timeout)
                .header("Authorization", "Bearer " + key)
                .header("Accept-Encoding", "identity")
                .header("Content-Type", "application/json")
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return http.sendAsync(request.build(), BodyHandlers.ofByteArray());
    }

    private HttpResponse<byte[]> send(String method, String path, String token, HttpRequest.BodyPublisher body)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url() + path))
                .timeout(Duration.ofMinutes(30))
                .header("Authorization", "Bearer " + token)
                .header("Accept-Encoding", path.contains(".mvt") ? "gzip" : "identity")
                .header(
                        "Content-Type",
                        path.startsWith("/api/uploads/") ? "application/octet-stream" : "application/json")
                .method(method, body)
                .build();
        HttpResponse<byte[]> response = http.send(request, BodyHandlers.ofByteArray());
        if (response.statusCode() >= 400) {
            throw new IOException(
                    method + " " + path + ": " + response.statusCode() + " " + new String(response.body()));
        }
        return response;
    }

    @Override
    public void close() throws InterruptedException {
        http.shutdownNow();
        process.destroy();
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }
}
