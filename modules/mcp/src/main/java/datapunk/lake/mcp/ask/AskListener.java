package datapunk.lake.mcp.ask;

import io.vertx.core.json.JsonObject;

/** Follows a question, on the thread that answers it. */
public interface AskListener {
    /** Is told that the question has been accepted, before anything is sent to the model. */
    void onAccepted();

    /** Is told of each tool call before it runs. */
    void onToolCall(String tool);

    /** Receives a step, a draft or a wait; see {@code AskEvent} in the API reference. */
    void onEvent(JsonObject event);
}
