package datapunk.lake.acceptance.ask;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.SampleYear;
import datapunk.lake.app.client.AskClient;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.ScriptedModel;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The protocol against a real llama.cpp. Its model is too small to answer well, so the outcome is only printed. */
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LlamaCppIT {
    private static final int MAX_PROMPT_TOKENS = 8000;
    private static final int MIN_REPLY_TOKENS = 60;
    private static final String QUESTION = "Which hotel did I book in Lisbon?";
    private static final List<String> ALL_KINDS =
            Stream.of(KindGroup.values()).map(KindGroup::code).toList();

    /** A poor model or a slow machine can cause these, even if both sides keep to the protocol. */
    private static final Set<String> FAULTS_OF_A_WEAK_MODEL =
            Set.of("llm-tool-not-called", "llm-result-not-used", "llm-timeout");

    private Path folder;
    private LakeUnderTest lake;
    private AskClient client;

    @BeforeAll
    void startLake(@TempDir Path temporary) {
        LlamaServer.findHome();
        folder = temporary;
        lake = LakeUnderTest.over(SampleYear.copyDatabase(), folder.resolve("data"));
        lake.settle();
        client = new AskClient(lake.client);
    }

    @AfterAll
    void stopLake() {
        if (lake != null) {
            lake.close();
        }
    }

    @Test
    void theModelTestFollowsTheProtocol() throws IOException {
        try (var llama = new LlamaServer(folder, "--ctx-size", "8192")) {
            JsonObject outcome = client.testModel(useModel(llama.url(), LlamaServer.KEY, ALL_KINDS));
            System.out.println("Model test: " + outcome);
            assertTrue(
                    outcome.getBoolean("passed") || FAULTS_OF_A_WEAK_MODEL.contains(outcome.getString("code")),
                    outcome::encode);
        }
    }

    @Test
    void threeQuestionsFollowTheProtocol() throws IOException {
        // The model may repeat itself for many minutes, and only the end of the context overrides the request's limit.
        String context = String.valueOf(countTokensOfFirstRequest() + MIN_REPLY_TOKENS);
        try (var llama = new LlamaServer(folder, "--ctx-size", context)) {
            useModel(llama.url(), LlamaServer.KEY, ALL_KINDS);
            for (String question : List.of(QUESTION, "How many runs did I record in 2025?", "What is my blood type?")) {
                List<JsonObject> events = ask(question);
                System.out.println(question + " " + events.getLast());
                events.subList(0, events.size() - 1)
                        .forEach(event -> assertTrue(event.getString("type").matches("step|draft"), event::encode));
                assertWellFormedEnd(events);
            }
        }
    }

    @Test
    void aWrongKeyAndASmallContextHaveTheirOwnFaults() throws IOException {
        try (var llama = new LlamaServer(folder, "--ctx-size", "512")) {
            useModel(llama.url(), "wrong", ALL_KINDS);
            assertEquals("llm-key-refused", ask(QUESTION).getLast().getString("code"));
            JsonObject model = useModel(llama.url(), LlamaServer.KEY, ALL_KINDS);
            assertEquals("llm-context-full", ask(QUESTION).getLast().getString("code"));
            assertFalse(client.testModel(model).getBoolean("passed"));
        }
    }

    @Test
    void cancellingFreesTheServer() throws IOException, InterruptedException {
        // Without an end token, the model would write until the limit of the request.
        try (var llama = new LlamaServer(folder, "--ctx-size", "8192", "--ignore-eos");
                var http = HttpClient.newHttpClient()) {
            useModel(llama.url(), LlamaServer.KEY, List.of("documents"));
            try (Stream<String> lines = http.send(createRequest(QUESTION).build(), BodyHandlers.ofLines())
                    .body()) {
                assertTrue(lines.anyMatch(line -> line.contains("\"draft\"")));
                assertTrue(llama.readSlot().getBoolean("is_processing"));
            }
            Await.until("the slot is free", () -> !llama.readSlot().getBoolean("is_processing"));
            JsonObject slot = llama.readSlot();
            assertTrue(slot.getJsonArray("next_token").getJsonObject(0).getInteger("n_remain") > 0, slot::encode);
        }
    }

    @Test
    void theToolsAQuestionAndTwoLargeResultsFitInto8000Tokens() throws IOException {
        try (var llama = new LlamaServer(folder, "--ctx-size", "512");
                var model = new ScriptedModel()) {
            useModel(model.url(), "", ALL_KINDS);
            model.call("search", "{\"query\":\"the\",\"kinds\":[\"mail\"],\"limit\":50}");
            model.call("get_day", "{\"date\":\"2025-05-01\",\"days\":31,\"limit\":200}");
            assertFits("wordy", model, llama);
            model.call(
                    "get_measurements",
                    "{\"kind\":\"heart_rate\",\"from\":\"2025-01-01\",\"to\":\"2025-12-31\",\"by\":\"day\",\"limit\":400}");
            model.call("list_workouts", "{\"limit\":200}");
            assertFits("numeric", model, llama);
        }
    }

    private void assertFits(String results, ScriptedModel model, LlamaServer llama) {
        model.say("Done.");
        JsonObject reply = client.ask(QUESTION, ZoneId.of("Europe/Amsterdam"), _ -> {});
        List<Integer> counts = model.requests().stream().map(llama::countTokens).toList();
        System.out.println(
                "Tokens with no, one and two " + results + " results: " + counts + ". The lake estimates their sum as "
                        + reply.getJsonObject("usage").getInteger("inputTokens") + ".");
        assertEquals(
                List.of(true, true),
                EditClient.objects(reply.getJsonArray("steps"))
                        .map(step -> step.getBoolean("shortened", false))
                        .toList(),
                reply::encode);
        assertTrue(new JsonObject(model.requests().getLast()).containsKey("tools"));
        assertTrue(counts.get(0) < counts.get(1) && counts.get(1) < counts.get(2), counts::toString);
        assertTrue(counts.get(2) <= MAX_PROMPT_TOKENS, counts::toString);
        model.reset();
    }

    private int countTokensOfFirstRequest() throws IOException {
        try (var llama = new LlamaServer(folder, "--ctx-size", "512");
                var model = new ScriptedModel()) {
            useModel(model.url(), "", ALL_KINDS);
            model.say("Done.");
            ask(QUESTION);
            return llama.countTokens(model.requests().getFirst());
        }
    }

    private static void assertWellFormedEnd(List<JsonObject> events) {
        JsonObject event = events.getLast();
        if (event.getString("type").equals("error")) {
            boolean hasCalledTool = events.stream().anyMatch(earlier -> earlier.containsKey("step"));
            String code = event.getString("code");
            assertTrue(
                    FAULTS_OF_A_WEAK_MODEL.contains(code) || (hasCalledTool && code.equals("llm-context-full")),
                    event::encode);
            return;
        }
        JsonObject reply = event.getJsonObject("reply");
        assertEquals(
                reply.getString("text"),
                EditClient.objects(reply.getJsonArray("parts"))
                        .map(part -> part.getString("text"))
                        .collect(Collectors.joining()));
        assertTrue(reply.getBoolean("declined") || !reply.getString("text").isBlank(), reply::encode);
        assertTrue(reply.getJsonObject("usage").getInteger("inputTokens") > 1000, reply::encode);
        assertTrue(reply.getJsonObject("usage").getInteger("outputTokens") > 0, reply::encode);
    }

    private JsonObject useModel(String url, String key, List<String> kinds) {
        JsonObject model = client.setModel(JsonObject.of("url", url, "model", "smollm2", "key", key))
                .getJsonObject("model");
        client.allow(model, kinds);
        return model;
    }

    private List<JsonObject> ask(String question) {
        var response = new LakeHttp(lake).send(createRequest(question));
        assertEquals(200, response.statusCode(), response::body);
        return response.body()
                .lines()
                .filter(line -> line.startsWith("data:"))
                .map(line -> new JsonObject(line.substring("data:".length())))
                .toList();
    }

    private HttpRequest.Builder createRequest(String question) {
        return lake.request("/api/ask")
                .version(HttpClient.Version.HTTP_1_1)
                .header("Accept", "text/event-stream")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(
                        JsonObject.of("question", question).encode()));
    }
}
