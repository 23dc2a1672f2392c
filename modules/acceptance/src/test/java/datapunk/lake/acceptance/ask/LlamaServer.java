package datapunk.lake.acceptance.ask;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The server of llama.cpp with one slot. {@code LAKE_TEST_LLAMA_CPP} is a folder with {@code bin/llama-server} and
 * {@code model.gguf}, which {@code ./lake test --all} fills with SmolLM2-135M.
 */
final class LlamaServer implements AutoCloseable {
    static final String KEY = "llama-key";

    private static final String TEMPLATE = "src/test/resources/datapunk/lake/acceptance/ask/tools.jinja";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = FreePorts.one();
    private final Process process;

    LlamaServer(Path folder, String... options) throws IOException {
        Path home = findHome();
        Path log = Files.createTempFile(folder, "llama", ".log");
        var builder = new ProcessBuilder(home.resolve("bin/llama-server").toString());
        builder.command().addAll(List.of("--model", home.resolve("model.gguf").toString(), "--parallel", "1"));
        builder.command().addAll(List.of("--host", "127.0.0.1", "--port", String.valueOf(port), "--api-key", KEY));
        builder.command().addAll(List.of("--chat-template-file", TEMPLATE, "--threads", "1", "--seed", "1"));
        // conda-forge's build is slow at attention with its default settings.
        builder.command().addAll(List.of("--flash-attn", "off", "--cache-type-k", "f32", "--cache-type-v", "f32"));
        builder.command().addAll(List.of(options));
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        Await.until("llama.cpp has loaded its model", () -> {
            assertTrue(process.isAlive(), () -> LakeProgram.text(log));
            return isHealthy();
        });
    }

    /** Returns the folder of the installation, or skips the test if there is none. */
    static Path findHome() {
        String home = System.getenv().getOrDefault("LAKE_TEST_LLAMA_CPP", "");
        assumeFalse(home.isEmpty(), "LAKE_TEST_LLAMA_CPP is not set to a folder with llama.cpp and a model");
        return Path.of(home);
    }

    String url() {
        return "http://127.0.0.1:" + port + "/v1";
    }

    /** Counts the tokens of the prompt that the server would make of a request for a chat completion. */
    int countTokens(String request) {
        String prompt = post("/apply-template", request).getString("prompt");
        return post(
                        "/tokenize",
                        JsonObject.of("content", prompt, "parse_special", true).encode())
                .getJsonArray("tokens")
                .size();
    }

    /** Returns the state of the slot, with {@code is_processing} and {@code next_token}. */
    JsonObject readSlot() {
        return new JsonArray(send(request("/slots")).body()).getJsonObject(0);
    }

    private boolean isHealthy() {
        try {
            return send(request("/health")).statusCode() == 200;
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    private JsonObject post(String path, String body) {
        HttpResponse<String> response = send(request(path).POST(BodyPublishers.ofString(body)));
        assertEquals(200, response.statusCode(), response::body);
        return new JsonObject(response.body());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url()).resolve(path))
                .header("Authorization", "Bearer " + KEY)
                .header("Content-Type", "application/json");
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
        process.destroyForcibly().onExit().join();
    }
}
