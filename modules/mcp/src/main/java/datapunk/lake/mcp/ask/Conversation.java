package datapunk.lake.mcp.ask;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.connections.LlmApi.LlmServer;
import datapunk.lake.mcp.chat.ChatClient;
import datapunk.lake.mcp.chat.ChatFaults;
import datapunk.lake.mcp.chat.Completion;
import datapunk.lake.mcp.prose.CheckedProse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Answers one question: it asks the model, runs the tools that it calls, and repeats until the model writes a reply. */
final class Conversation implements ChatClient.Listener {
    /** Once the requests and responses of a question have this many tokens, the model must reply. */
    private static final int MAX_TOTAL_TOKENS = 100_000;

    /** It includes the model's reasoning. */
    private static final int MAX_RESPONSE_TOKENS = 4_096;

    private static final long DRAFT_NANOS = Duration.ofMillis(100).toNanos();
    private static final String LAST_NOTE = "\nYou have no more tool calls. Reply now from these results.";
    private static final Fault EMPTY = Fault.outside(
            "llm-failed",
            "The model has written no reply. Try again. If it reasons at length, give it a larger context.");

    private final LlmServer server;
    private final StepRunner steps;
    private final AskListener listener;
    private final Runnable requireConsent;
    private final TruncationCheck truncation = new TruncationCheck();
    private long nextDraft = System.nanoTime();
    private int requests;
    private int inputTokens;
    private int outputTokens;

    /**
     * Creates a conversation.
     *
     * @param requireConsent throws a fault if the user no longer allows this model to read these kinds
     */
    Conversation(LlmServer server, StepRunner steps, AskListener listener, Runnable requireConsent) {
        this.server = server;
        this.steps = steps;
        this.listener = listener;
        this.requireConsent = requireConsent;
    }

    /** Blocks until the reply is complete; see {@code AskReply} in the API reference. */
    JsonObject answer(AskRequest request, RequestScope scope) {
        List<JsonObject> tools = steps.listDefinitions();
        var transcript = new Transcript(steps.writeInstructions(), tools, request, server.contextTokens());
        try (var client = new ChatClient(server, scope, this)) {
            while (true) {
                Optional<String> limit = findReachedLimit();
                // Ollama ignores tool_choice, so the last request has no tools instead.
                Completion response = complete(client, transcript, limit.isPresent() ? List.of() : tools);
                if (limit.isEmpty() && truncation.isTruncated(transcript.listMessages(""), response.inputTokens())) {
                    throw ChatFaults.CONTEXT_FULL.exception();
                }
                if (response.calls().isEmpty() || limit.isPresent()) {
                    return createReply(response, limit);
                }
                transcript.add(response.calls().stream()
                        .map(call -> steps.run(call, transcript.findResultLimit()))
                        .toList());
            }
        }
    }

    private Optional<String> findReachedLimit() {
        if (steps.listSteps().size() == StepRunner.MAX_CALLS) {
            return Optional.of("calls");
        }
        return inputTokens + outputTokens >= MAX_TOTAL_TOKENS ? Optional.of("tokens") : Optional.empty();
    }

    /** The tokens are only estimated, so a full context is tried again with shorter results. */
    private Completion complete(ChatClient client, Transcript transcript, List<JsonObject> tools) {
        while (true) {
            List<JsonObject> messages = transcript.listMessages(tools.isEmpty() ? LAST_NOTE : "");
            int estimate = transcript.estimate(messages);
            try {
                Completion response = client.complete(
                        messages, tools, Math.clamp(server.contextTokens() - estimate, 500, MAX_RESPONSE_TOKENS));
                requests++;
                inputTokens += response.inputTokens() > 0 ? response.inputTokens() : estimate;
                outputTokens += response.outputTokens() > 0
                        ? response.outputTokens()
                        : TokenEstimate.count(response.text() + response.calls());
                return response;
            } catch (FaultException e) {
                if (!e.fault().equals(ChatFaults.CONTEXT_FULL) || !transcript.shrink()) {
                    throw e;
                }
            }
        }
    }

    private JsonObject createReply(Completion response, Optional<String> limit) {
        CheckedProse prose = steps.check(response.text());
        if (prose.joinParts().isEmpty() && !prose.isDeclined() && limit.isEmpty()) {
            throw EMPTY.exception();
        }
        JsonObject reply = JsonObject.of("model", server.model(), "text", prose.joinParts())
                .put("parts", prose.listParts())
                .put("sources", prose.listSources())
                .put("declined", prose.isDeclined());
        limit.or(() -> Optional.of("length").filter(_ -> response.isCutOff() || prose.isCutOff()))
                .ifPresent(reached -> reply.put("limit", reached));
        return reply.put("steps", steps.listSteps())
                .put(
                        "usage",
                        JsonObject.of("requests", requests, "inputTokens", inputTokens, "outputTokens", outputTokens));
    }

    @Override
    public void beforeSending() {
        requireConsent.run();
    }

    /** A draft ends with the last whole word, so that half a number or link is never shown. */
    @Override
    public void onText(String text) {
        if (System.nanoTime() - nextDraft < 0) {
            return;
        }
        int end = Math.max(text.lastIndexOf(' '), text.lastIndexOf('\n')) + 1;
        JsonArray parts = steps.check(text.substring(0, end)).listParts();
        if (!parts.isEmpty()) {
            listener.onEvent(JsonObject.of("type", "draft", "parts", parts));
            nextDraft = System.nanoTime() + DRAFT_NANOS;
        }
    }

    @Override
    public void onWaiting(int seconds) {
        listener.onEvent(JsonObject.of("type", "waiting", "seconds", seconds));
    }
}
