package datapunk.lake.mcp.ask;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.connections.LlmApi.LlmServer;
import datapunk.lake.mcp.chat.ChatClient;
import datapunk.lake.mcp.chat.ChatFaults;
import datapunk.lake.mcp.chat.Completion;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Tests a model without any data of the lake. The model must call a tool and repeat a code word from its result.
 *
 * <p>The result is padded to more than 4,096 tokens, the default context of local servers. Ollama does not refuse such a
 * request, but cuts it, which shows in the number of tokens that it reports.
 */
final class ModelCheck {
    private static final String TOOL = "get_code_word";
    private static final int PADDING_WORDS = 4_200;
    private static final int MAX_TOKENS = 2_000;
    private static final List<JsonObject> TOOLS = List.of(new JsonObject("""
            {"type": "function", "function": {"name": "get_code_word", "description": "Return the secret code word.",
             "parameters": {"type": "object", "properties": {}}}}"""));

    private static final Fault NOT_CALLED = Fault.outside(
            "llm-tool-not-called",
            "The model replied without calling the tool. Choose one that is trained to call tools; Ollama and LM Studio"
                    + " label them. With llama.cpp, its chat template must support tools too.");
    private static final Fault NOT_USED = Fault.outside(
            "llm-result-not-used",
            "The model called the tool, but did not repeat its result. Choose a larger model, and check that its"
                    + " context has at least 8192 tokens.");

    private ModelCheck() {}

    /** Blocks, and throws a fault that says what to do if the model fails. */
    static void run(LlmServer server, RequestScope scope) {
        try (var client = new ChatClient(server, scope, new ChatClient.Listener() {})) {
            var messages = new ArrayList<>(List.of(Completion.createMessage(
                    "user", "Call " + TOOL + ". Then reply with only the code word, and do not repeat the padding.")));
            Completion.ToolCall call = client.complete(messages, TOOLS, MAX_TOKENS).calls().stream()
                    .filter(made -> made.name().equals(TOOL) && made.arguments().isPresent())
                    .findFirst()
                    .orElseThrow(NOT_CALLED::exception);
            String number = Integer.toString(ThreadLocalRandom.current().nextInt(1_000, 10_000));
            JsonObject result = JsonObject.of(
                    "padding", " one two three four".repeat(PADDING_WORDS / 4), "code_word", "heron-" + number);
            messages.add(Completion.createCallMessage(List.of(call)));
            messages.add(call.createResult(result.encode()));
            Completion reply = client.complete(messages, TOOLS, MAX_TOKENS);
            if (reply.inputTokens() > 0 && reply.inputTokens() < PADDING_WORDS) {
                throw ChatFaults.CONTEXT_FULL.exception();
            } else if (!reply.text().contains(number)) {
                throw NOT_USED.exception();
            }
        }
    }
}
