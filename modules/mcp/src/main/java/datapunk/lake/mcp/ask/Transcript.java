package datapunk.lake.mcp.ask;

import datapunk.lake.mcp.chat.Completion;
import datapunk.lake.mcp.chat.Completion.ToolCall;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The messages of one question, fitted into the model's context. Ollama silently drops what does not fit, so the lake
 * must not leave that to the server.
 *
 * <p>The instructions, the tools and the question are always whole. Earlier turns get a quarter of the room that is
 * left, and results the rest, each at most half of it. If the results need more, the large ones share equally what the
 * small ones leave. For example, results of 200, 1,500 and 1,500 tokens in a room of 3,000 get 200, 1,400 and 1,400.
 */
final class Transcript {
    /** The part of the context that stays free for the response. */
    private static final int RESPONSE_TOKENS = 1_000;

    private static final int MAX_RESULT_TOKENS = 6_000;
    private static final int MIN_RESULT_TOKENS = 200;

    /** What a chat template adds to each message, and to the tools. */
    private static final int MESSAGE_TOKENS = 10;

    private static final int TEMPLATE_TOKENS = 150;

    private final JsonObject instructions;
    private final AskRequest request;
    private final int fixedTokens;
    private final List<List<Exchange>> rounds = new ArrayList<>();
    private int contextTokens;

    /** A call with its result, and the offset at which that begins. */
    record Exchange(ToolCall call, JsonObject result, int offset) {}

    Transcript(String instructions, List<JsonObject> tools, AskRequest request, int contextTokens) {
        this.instructions = Completion.createMessage("system", instructions);
        this.request = request;
        this.contextTokens = contextTokens;
        fixedTokens = TEMPLATE_TOKENS
                + TokenEstimate.count(new JsonArray(tools).encode())
                + count(List.of(this.instructions, Completion.createMessage("user", request.question())));
    }

    /** Adds the calls of one response. */
    void add(List<Exchange> round) {
        rounds.add(round);
    }

    /** Returns the most tokens that one result may have. */
    int findResultLimit() {
        return Math.clamp((findRoom() - count(listHistory())) / 2 - 50, MIN_RESULT_TOKENS, MAX_RESULT_TOKENS);
    }

    /** Assumes a smaller context after the server has refused a request, and returns whether that is of any use. */
    boolean shrink() {
        int before = count(listMessages(""));
        contextTokens = fixedTokens + RESPONSE_TOKENS + Math.min(findRoom(), before) / 2;
        return count(listMessages("")) < before && findRoom() >= MIN_RESULT_TOKENS;
    }

    /** Estimates the tokens of a request with these messages and all tools. */
    int estimate(List<JsonObject> messages) {
        return fixedTokens + count(messages) - count(List.of(instructions));
    }

    /** Lists the messages. The note follows the last result, because some templates allow no user message there. */
    List<JsonObject> listMessages(String note) {
        var messages = new ArrayList<>(List.of(instructions));
        List<JsonObject> history = listHistory();
        messages.addAll(history);
        messages.add(Completion.createMessage("user", request.question()));
        int calls = count(rounds.stream().map(Transcript::createCallMessage).toList());
        Map<String, String> results = fitResults(findRoom() - count(history) - calls);
        for (List<Exchange> round : rounds) {
            messages.add(createCallMessage(round));
            round.forEach(exchange -> messages.add(exchange.call()
                    .createResult(results.getOrDefault(exchange.call().id(), ""))));
        }
        messages.getLast().put("content", messages.getLast().getString("content") + note);
        return messages;
    }

    private int findRoom() {
        return contextTokens - RESPONSE_TOKENS - fixedTokens;
    }

    private List<JsonObject> listHistory() {
        var messages = new ArrayList<JsonObject>();
        int share = findRoom() / 4;
        for (AskRequest.Turn turn : request.history().reversed()) {
            // The numbers of citations meant something only in their own reply.
            String reply = turn.reply().replaceAll(" ?\\[[\\d?]+]", "");
            JsonObject fitted = JsonObject.of("question", turn.question(), "reply", reply);
            if (messages.isEmpty()) {
                fitted = ResultFitter.fit(fitted, 0, share - 2 * MESSAGE_TOKENS);
            }
            List<JsonObject> pair = List.of(
                    Completion.createMessage("user", fitted.getString("question", "")),
                    Completion.createMessage("assistant", fitted.getString("reply", "")));
            if (!fitted.containsKey("reply") || count(messages) + count(pair) > share) {
                break;
            }
            messages.addAll(0, pair);
        }
        return messages;
    }

    private Map<String, String> fitResults(int room) {
        List<Exchange> exchanges = rounds.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingInt(
                        exchange -> TokenEstimate.count(exchange.result().encode())))
                .toList();
        var results = new HashMap<String, String>();
        int left = room;
        for (Exchange exchange : exchanges) {
            int share = left / (exchanges.size() - results.size()) - MESSAGE_TOKENS;
            String text = ResultFitter.fit(exchange.result(), exchange.offset(), share)
                    .encode();
            results.put(exchange.call().id(), text);
            left -= TokenEstimate.count(text) + MESSAGE_TOKENS;
        }
        return results;
    }

    private static JsonObject createCallMessage(List<Exchange> round) {
        return Completion.createCallMessage(round.stream().map(Exchange::call).toList());
    }

    private static int count(List<JsonObject> messages) {
        return messages.stream()
                .mapToInt(message -> MESSAGE_TOKENS
                        + TokenEstimate.count(message.getString("content"))
                        + TokenEstimate.count(message.getJsonArray("tool_calls", JsonArray.of())
                                .encode()))
                .sum();
    }
}
