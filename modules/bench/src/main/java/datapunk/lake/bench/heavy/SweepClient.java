package datapunk.lake.bench.heavy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.testkit.FileTree;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Sends calls, watches the server's memory, and restarts it after a crash. Bodies go to files, as they can be huge. */
final class SweepClient implements AutoCloseable {
    private static final Duration TIMEOUT = TimeLimits.ofSeconds(300);
    private static final int CRASH_WAIT_MILLIS = 3_000;
    private static final int PROBLEM_LENGTH = 300;
    private static final JsonFactory JSON = new JsonFactory();

    /** The MCP library and older builds show only in their text that arguments were refused. */
    private static final Pattern REFUSED_ARGUMENTS =
            Pattern.compile("(?i)\"lake/refused\":true|at most|invalid|validation");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path bodies = Files.createTempDirectory("lake-bodies");
    private final HeavyLake lake;
    private final CallFixtures fixtures;
    private final SweepReport report;
    private String lastCall = "the start";
    private String lastFailure = "";

    private record Transfer(int status, boolean isJson, long millis, String problem) {}

    SweepClient(HeavyLake lake, CallFixtures fixtures, SweepReport report) throws IOException {
        this.lake = lake;
        this.fixtures = fixtures;
        this.report = report;
    }

    CallResult send(ReadCall call) throws IOException, InterruptedException {
        return sendTogether(List.of(call)).getFirst();
    }

    /** Parses the body of the last call that was sent alone. */
    JsonObject readLastBody() throws IOException {
        return new JsonObject(Files.readString(bodies.resolve("0")));
    }

    List<CallResult> sendTogether(List<ReadCall> calls) throws IOException, InterruptedException {
        checkServer();
        lastCall = calls.getFirst().formatTarget() + (calls.size() > 1 ? ", " + calls.size() + " at once" : "");
        List<CompletableFuture<Transfer>> transfers = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            transfers.add(start(calls.get(i), bodies.resolve(Integer.toString(i))));
        }
        transfers.forEach(CompletableFuture::join);
        List<CallResult> results = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            results.add(inspect(calls.get(i), transfers.get(i).join(), bodies.resolve(Integer.toString(i))));
        }
        boolean hasFailed = results.stream().anyMatch(CallResult::isFailure);
        // A query can outlive its failed request, and end the process a little later.
        lake.process().pause(hasFailed ? CRASH_WAIT_MILLIS : 0);
        boolean hasSurvivedFailure = hasFailed && lake.process().isAlive();
        checkServer();
        if (hasSurvivedFailure) {
            lastFailure = lastCall;
        }
        return results;
    }

    /** Records the peak memory. If the server has ended, blames the last call and starts it again. */
    void checkServer() throws IOException, InterruptedException {
        try {
            report.addMemory(Cpu.peakMegabytes(lake.process().pid()));
        } catch (UncheckedIOException e) {
            lake.process().pause(CRASH_WAIT_MILLIS);
            if (lake.process().isAlive()) {
                throw e;
            }
        }
        if (!lake.process().isAlive()) {
            report.addCrash(lastCall + (lastFailure.isEmpty() ? "" : " (earlier failure: " + lastFailure + ")"));
            lastFailure = "";
            lake.restart();
        }
    }

    private CompletableFuture<Transfer> start(ReadCall call, Path body) throws IOException {
        ReadOperation operation = call.operation();
        var request = HttpRequest.newBuilder(
                        URI.create(lake.process().url() + (operation.isTool() ? "/mcp" : call.formatTarget())))
                .header("Authorization", "Bearer " + fixtures.chooseToken(operation));
        if (operation.isTool()) {
            var parameters = JsonObject.of(
                    "name", operation.name().substring(ReadOperation.TOOL.length()), "arguments", call.values());
            var message = JsonObject.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", parameters);
            request.header("Content-Type", "application/json").POST(BodyPublishers.ofString(message.encode()));
        }
        Files.deleteIfExists(body);
        long start = System.nanoTime();
        return http.sendAsync(request.build(), BodyHandlers.ofFile(Files.createFile(body)))
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .handle((response, error) -> {
                    long millis = (System.nanoTime() - start) / 1_000_000;
                    if (error != null) {
                        return new Transfer(
                                CallResult.INCOMPLETE,
                                false,
                                millis,
                                Objects.requireNonNullElse(error.getCause(), error)
                                        .toString());
                    }
                    String type = response.headers().firstValue("Content-Type").orElse("");
                    return new Transfer(response.statusCode(), type.matches("application/(.*\\+)?json.*"), millis, "");
                });
    }

    private static CallResult inspect(ReadCall call, Transfer transfer, Path body) throws IOException {
        int status = transfer.status();
        String problem = transfer.problem();
        if (transfer.isJson() && !isCompleteJson(body)) {
            status = CallResult.INCOMPLETE;
            problem = "The body is not complete JSON.";
        } else if (status >= 300) {
            problem = Files.readString(body);
        } else if (status == 200 && call.operation().isTool()) {
            var message = new JsonObject(Files.readString(body));
            if (message.containsKey("error") || message.getJsonObject("result").getBoolean("isError", false)) {
                problem = message.encode();
                status = REFUSED_ARGUMENTS.matcher(problem).find() ? 400 : 500;
            }
        }
        return new CallResult(
                call,
                status,
                transfer.millis(),
                Files.size(body),
                Long.toHexString(transfer.isJson() && status == 200 ? digestJson(body) : digestBytes(body)),
                problem.substring(0, Math.min(PROBLEM_LENGTH, problem.length())));
    }

    static boolean isCompleteJson(Path body) throws IOException {
        try (var parser = JSON.createParser(body.toFile())) {
            return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    /** Adds up the checksums of an object's fields, so that their order does not matter. */
    private static long digestJson(Path body) throws IOException {
        long sum = 0;
        try (var parser = JSON.createParser(body.toFile())) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return digestBytes(body);
            }
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                var checksum = new CRC32C();
                try (var out =
                        JSON.createGenerator(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum))) {
                    out.writeStartObject();
                    out.copyCurrentStructure(parser);
                }
                sum += name.equals("generation") ? 0 : checksum.getValue();
            }
        }
        return sum;
    }

    private static long digestBytes(Path body) throws IOException {
        var checksum = new CRC32C();
        Files.copy(body, new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
        return checksum.getValue();
    }

    @Override
    public void close() throws IOException {
        http.shutdownNow();
        FileTree.delete(bodies);
    }
}
