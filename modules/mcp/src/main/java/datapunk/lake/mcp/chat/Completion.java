package datapunk.lake.mcp.chat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * One response of a model.
 *
 * @param isCutOff whether it ended at a limit on its length
 * @param inputTokens as the server has counted them, or 0
 * @param outputTokens likewise
 */
public record Completion(String text, List<ToolCall> calls, boolean isCutOff, int inputTokens, int outputTokens) {

    /**
     * A tool call.
     *
     * @param id unique in the conversation
     * @param arguments empty if they were no JSON object
     */
    public record ToolCall(String id, String name, Optional<JsonObject> arguments) {
        /** Creates the message with the result of this call. */
        public JsonObject createResult(String content) {
            return createMessage("tool", content).put("tool_call_id", id);
        }

        /** Ollama and llama.cpp refuse a conversation with invalid arguments, so those are not sent back. */
        private JsonObject toJson() {
            JsonObject function = JsonObject.of(
                    "name", name, "arguments", arguments.map(JsonObject::encode).orElse("{}"));
            return JsonObject.of("id", id, "type", "function", "function", function);
        }
    }

    /** Creates a message of the role {@code system}, {@code user} or {@code assistant}. */
    public static JsonObject createMessage(String role, String content) {
        return JsonObject.of("role", role, "content", content);
    }

    /** Creates the message that must precede the results of some calls. */
    public static JsonObject createCallMessage(List<ToolCall> calls) {
        return createMessage("assistant", "")
                .put(
                        "tool_calls",
                        new JsonArray(calls.stream().map(ToolCall::toJson).toList()));
    }
}
