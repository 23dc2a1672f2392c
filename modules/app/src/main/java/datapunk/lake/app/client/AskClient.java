package datapunk.lake.app.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;

/** The requests about the language model. Those that change something return the resulting status. */
public record AskClient(LakeClient lake) {
    private static final String DATA_FIELD = "data:";
    private static final String CUT_OFF = "The connection to the lake ended before the reply. Is the lake running?";

    /** Returns the model, and the kinds of data that it may read. */
    public JsonObject readStatus() {
        return lake.send("GET", "/api/ask", null);
    }

    /** Names the model of the lake. */
    public JsonObject setModel(JsonObject settings) {
        return lake.send("PUT", "/api/ask/model", settings);
    }

    /** Tests the model of a status with its saved key, and returns the outcome. */
    public JsonObject testModel(JsonObject model) {
        return lake.send(
                "POST", "/api/ask/model/test", identify(model).put("contextTokens", model.getValue("contextTokens")));
    }

    /** Forgets the model, its key and all consents. */
    public JsonObject removeModel() {
        return lake.send("DELETE", "/api/ask/model", null);
    }

    /** Lets the model of a status read these kinds of data. */
    public JsonObject allow(JsonObject model, List<String> kinds) {
        return lake.send("PUT", "/api/ask/consent", identify(model).put("kinds", new JsonArray(kinds)));
    }

    /** Withdraws the consent. */
    public JsonObject deny() {
        return lake.send("DELETE", "/api/ask/consent", null);
    }

    /**
     * Asks a question and returns the reply. If this process ends first, the lake cancels the question.
     *
     * @param progress receives each event before the reply
     */
    public JsonObject ask(String question, ZoneId zone, Consumer<JsonObject> progress) {
        JsonObject body = JsonObject.of("question", question, "zone", zone.getId());
        try (var lines = new BufferedReader(new InputStreamReader(lake.openEvents("/api/ask", body), UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.startsWith(DATA_FIELD)) {
                    continue;
                }
                var event = new JsonObject(line.substring(DATA_FIELD.length()));
                switch (event.getString("type")) {
                    case "reply" -> {
                        return event.getJsonObject("reply");
                    }
                    case "error" -> throw new LakeClientException(event.getString("detail"), false);
                    default -> progress.accept(event);
                }
            }
            throw new LakeClientException(CUT_OFF, false);
        } catch (IOException | DecodeException _) {
            throw new LakeClientException(CUT_OFF, false);
        }
    }

    private static JsonObject identify(JsonObject model) {
        return JsonObject.of("url", model.getString("url"), "model", model.getString("model"));
    }
}
