package datapunk.lake.bench.ask;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Puts questions to the language model of a lake, and to its parser. */
public final class Examiner {
    /** The sample's person lives in this zone. */
    private static final String ZONE = "Europe/Amsterdam";

    /** The lake's own limits end a question before this. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private static final int MAX_PARSER_ATTEMPTS = 10;

    private final LakeProcess lake;

    /** Creates an examiner that acts as the administrator of this lake. */
    public Examiner(LakeProcess lake) {
        this.lake = lake;
    }

    /** Returns the outcome of the lake's test of a model, or the problem with its settings. */
    public JsonObject testModel(JsonObject settings) throws IOException, InterruptedException {
        return send("POST", "/api/ask/model/test", settings);
    }

    /** Names the model, and lets it read these kinds of data. */
    public void allowModel(JsonObject settings, List<String> kinds) throws IOException, InterruptedException {
        JsonObject status = send("PUT", "/api/ask/model", settings);
        if (status.getValue("model") instanceof JsonObject model) {
            var consent = JsonObject.of(
                    "url", model.getString("url"), "model", model.getString("model"), "kinds", new JsonArray(kinds));
            status = send("PUT", "/api/ask/consent", consent);
        }
        if (status.containsKey("detail")) {
            throw new IOException("The model could not be set up: " + status.getString("detail"));
        }
    }

    /** Asks the parser and then the model, without earlier turns. */
    public Attempt ask(KnownQuestion question) throws IOException, InterruptedException {
        GradedReply parser = askParser(question);
        long startNanos = System.nanoTime();
        JsonObject reply = send("POST", "/api/ask", JsonObject.of("question", question.text(), "zone", ZONE));
        double seconds = Duration.ofNanos(System.nanoTime() - startNanos).toMillis() / 1000.0;
        if (!(reply.getValue("usage") instanceof JsonObject usage)) {
            var error = new GradedReply(Verdict.ERROR, reply.getString("code") + ": " + reply.getString("detail"));
            return new Attempt(question, error, parser, reply, 0, 0, seconds);
        }
        return new Attempt(
                question,
                GradedReply.gradeModel(question, reply),
                parser,
                reply,
                reply.getJsonArray("steps").size(),
                usage.getLong("inputTokens") + usage.getLong("outputTokens"),
                seconds);
    }

    /** A search does not wait long for its answer, so a late one is requested again. */
    private GradedReply askParser(KnownQuestion question) throws IOException, InterruptedException {
        String path = "/api/search?zone=" + ZONE + "&q=" + URLEncoder.encode(question.text(), StandardCharsets.UTF_8);
        for (int attempt = 0; attempt < MAX_PARSER_ATTEMPTS; attempt++) {
            JsonObject page = lake.json(path, lake.key());
            String reason = page.getJsonObject("unanswered", new JsonObject()).getString("reason", "");
            if (!reason.equals("late") && !reason.equals("indexing")) {
                return GradedReply.gradeParser(question, page);
            }
            lake.pause(1000);
        }
        return new GradedReply(Verdict.ERROR, "The answer did not come in time.");
    }

    /** Returns the body of the response, which may be a problem. */
    private JsonObject send(String method, String path, JsonObject body) throws IOException, InterruptedException {
        try {
            return new JsonObject(Buffer.buffer(
                    lake.ask(TIMEOUT, method, path, body.encode()).get().body()));
        } catch (ExecutionException e) {
            throw new IOException("The lake did not respond to " + path, e);
        }
    }
}
