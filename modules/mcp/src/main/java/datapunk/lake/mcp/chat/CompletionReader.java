package datapunk.lake.mcp.chat;

import datapunk.lake.mcp.chat.Completion.ToolCall;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Assembles one response from its Server-Sent Events, or from plain JSON if the server does not stream.
 *
 * <p>OpenAI and llama.cpp send a tool call in pieces with the same {@code index}: first its ID and name, then its
 * arguments a few characters at a time. Ollama sends each call whole, and its older versions give all of them the index
 * 0. A piece therefore continues the latest call of its index, unless it has another ID. For example, the pieces
 * (0, a), (1, b), (0, no ID) and (0, c) are the three calls a, b and c, and the third piece belongs to a.
 */
final class CompletionReader {
    /** Each token is an event of about 250 characters, and reasoning counts too. */
    private static final int MAX_CHARACTERS = 8_000_000;

    private static final int MAX_TEXT = 40_000;
    private static final int MAX_ARGUMENTS = 2_000;
    private static final int MAX_CALLS = 16;

    private final Consumer<String> onText;
    private final UnaryOperator<String> makeUnique;
    private final UnaryOperator<String> hideKey;
    private final StringBuilder text = new StringBuilder();
    private final List<PartialCall> calls = new ArrayList<>();
    private String finishReason = "";
    private JsonObject usage = new JsonObject();
    private boolean isDone;
    private int characters;

    private record PartialCall(int index, String id, StringBuilder name, StringBuilder arguments) {}

    /**
     * Creates a reader for one response.
     *
     * @param onText receives all text so far, whenever it grows
     * @param makeUnique returns the ID of a call, or a new one if it is empty or taken
     * @param hideKey removes the key from the text of an error
     */
    CompletionReader(Consumer<String> onText, UnaryOperator<String> makeUnique, UnaryOperator<String> hideKey) {
        this.hideKey = hideKey;
        this.onText = onText;
        this.makeUnique = makeUnique;
    }

    Completion readEvents(Reader in) throws IOException {
        var data = new StringBuilder();
        boolean hasMore = true;
        while (hasMore && !isDone) {
            Optional<String> line = readLine(in);
            hasMore = line.isPresent();
            if (line.orElse("").isEmpty()) {
                acceptEvent(data.toString().strip());
                data.setLength(0);
            } else if (line.get().startsWith("data:")) {
                data.append(line.get().substring("data:".length())).append('\n');
            } else if (line.get().startsWith("error:")) { // Older versions of llama.cpp use this field.
                throw ChatFaults.classify(200, hideKey.apply(line.get().substring("error:".length())))
                        .exception();
            }
        }
        if (!isDone && finishReason.isEmpty()) {
            throw ChatFaults.BROKEN_OFF.exception();
        }
        return finish();
    }

    Completion readJson(Reader in) throws IOException {
        var body = new StringBuilder();
        for (Optional<String> line = readLine(in); line.isPresent(); line = readLine(in)) {
            body.append(line.get());
        }
        JsonObject response = parseObject(body.toString()).orElseThrow(ChatFaults.NOT_COMPATIBLE::exception);
        accept(response, "message");
        if (!response.containsKey("choices")) {
            throw ChatFaults.NOT_COMPATIBLE.exception();
        }
        return finish();
    }

    private Optional<String> readLine(Reader in) throws IOException {
        var line = new StringBuilder();
        for (int next = readCharacter(in); next != '\n'; next = readCharacter(in)) {
            if (next < 0) {
                return line.isEmpty() ? Optional.empty() : Optional.of(line.toString());
            } else if (next != '\r') {
                line.append((char) next);
            }
        }
        return Optional.of(line.toString());
    }

    private int readCharacter(Reader in) throws IOException {
        if (++characters > MAX_CHARACTERS) {
            throw ChatFaults.TOO_LONG.exception();
        }
        return in.read();
    }

    private void acceptEvent(String data) {
        if (data.equals("[DONE]")) {
            isDone = true;
        } else if (!data.isEmpty()) {
            accept(parseObject(data).orElseThrow(ChatFaults.NOT_COMPATIBLE::exception), "delta");
        }
    }

    private void accept(JsonObject response, String field) {
        if (response.getValue("error") != null) {
            throw ChatFaults.classify(200, hideKey.apply(response.encode())).exception();
        }
        if (response.getValue("usage") instanceof JsonObject counts) {
            usage = counts;
        }
        for (JsonObject choice : listObjects(response.getValue("choices"))) {
            if (choice.getValue(field) instanceof JsonObject message) {
                appendText(readText(message, "content") + readText(message, "refusal"));
                listObjects(message.getValue("tool_calls")).forEach(this::appendCall);
            }
            if (choice.getValue("finish_reason") instanceof String reason && !isDone) {
                finishReason = reason;
            }
        }
    }

    private void appendText(String piece) {
        if (text.length() + piece.length() > MAX_TEXT) {
            text.append(piece, 0, MAX_TEXT - text.length());
            finishReason = "length";
            isDone = true;
        } else if (!piece.isEmpty()) {
            onText.accept(text.append(piece).toString());
        }
    }

    private void appendCall(JsonObject piece) {
        JsonObject function = piece.getValue("function") instanceof JsonObject given ? given : new JsonObject();
        String id = readText(piece, "id");
        String name = readText(function, "name");
        boolean hasIndex = piece.getValue("index") instanceof Integer;
        int index = hasIndex ? piece.getInteger("index") : 0;
        PartialCall call = calls.reversed().stream()
                .filter(known -> known.index() == index)
                .findFirst()
                .filter(known ->
                        id.isEmpty() ? hasIndex || name.isEmpty() : known.id().equals(id))
                .orElseGet(() -> addCall(index, id));
        if (call.name().isEmpty()) {
            call.name().append(name);
        }
        Object arguments = function.getValue("arguments");
        call.arguments()
                .append(arguments instanceof JsonObject whole ? whole.encode() : readText(function, "arguments"));
    }

    private PartialCall addCall(int index, String id) {
        if (calls.size() == MAX_CALLS) {
            throw ChatFaults.TOO_LONG.exception();
        }
        calls.add(new PartialCall(index, id, new StringBuilder(), new StringBuilder()));
        return calls.getLast();
    }

    private Completion finish() {
        return new Completion(
                text.toString(),
                calls.stream().map(this::finishCall).toList(),
                finishReason.equals("length"),
                readCount("prompt_tokens"),
                readCount("completion_tokens"));
    }

    /** The name goes back to the server, which may check its form. */
    private ToolCall finishCall(PartialCall call) {
        String name = call.name().toString().strip();
        String arguments = call.arguments().toString();
        return new ToolCall(
                makeUnique.apply(call.id()),
                name.matches("[\\w-]{1,64}") ? name : "unknown",
                arguments.length() > MAX_ARGUMENTS
                        ? Optional.empty()
                        : parseObject(arguments.isBlank() ? "{}" : arguments));
    }

    private int readCount(String name) {
        return usage.getValue(name) instanceof Integer count ? Math.clamp(count, 0, MAX_CHARACTERS) : 0;
    }

    private static String readText(JsonObject object, String name) {
        return object.getValue(name) instanceof String value ? value : "";
    }

    private static List<JsonObject> listObjects(@Nullable Object value) {
        return value instanceof JsonArray array
                ? array.stream()
                        .filter(JsonObject.class::isInstance)
                        .map(JsonObject.class::cast)
                        .toList()
                : List.of();
    }

    static Optional<JsonObject> parseObject(String json) {
        try {
            return Json.decodeValue(json) instanceof JsonObject object ? Optional.of(object) : Optional.empty();
        } catch (DecodeException _) {
            return Optional.empty();
        }
    }
}
