package datapunk.lake.bench.ask;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * One question, as the model and the parser have answered it.
 *
 * @param response the body of the response of {@code /api/ask}
 * @param calls the model's tool calls, or 0 after an error
 * @param tokens the input and output of all its requests, or 0 after an error
 */
public record Attempt(
        KnownQuestion question,
        GradedReply model,
        GradedReply parser,
        JsonObject response,
        int calls,
        long tokens,
        double seconds) {
    private static final int MAX_SHOWN_LENGTH = 300;

    /** Returns the lines that let a person check the verdicts. */
    public List<String> describe() {
        return List.of(
                question.number() + ". " + question.text() + " (" + formatExpected() + ")",
                String.format(
                                Locale.ROOT,
                                "    model:  %-8s %.1f s, calls: %d  ",
                                model.verdict().code(),
                                seconds,
                                calls)
                        + shorten(model.text())
                        + describeMarks(),
                String.format(Locale.ROOT, "    parser: %-8s ", parser.verdict().code()) + shorten(parser.text()));
    }

    /** Returns it as an entry of the JSON result. */
    public JsonObject toJson() {
        return JsonObject.of("number", question.number(), "group", question.group(), "question", question.text())
                .put("expected", formatExpected())
                .put("model", model.verdict().code())
                .put("model_text", model.text())
                .put("response", response)
                .put("parser", parser.verdict().code())
                .put("parser_text", parser.text())
                .put("calls", calls)
                .put("tokens", tokens)
                .put("seconds", seconds);
    }

    /** Lists the parts of the prose that no tool has returned. */
    private String describeMarks() {
        String marked = response.getJsonArray("parts", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .filter(part -> part.containsKey("mark"))
                .map(part -> part.getString("text"))
                .collect(Collectors.joining("; "));
        return marked.isEmpty() ? "" : " (marked: " + shorten(marked) + ")";
    }

    private String formatExpected() {
        return question.expected().map(String::valueOf).orElse("no answer");
    }

    /** Returns the start of a text on one line, without characters that a terminal would act on. */
    private static String shorten(String text) {
        String line = text.replaceAll("[\\s\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ").strip();
        return line.length() > MAX_SHOWN_LENGTH ? line.substring(0, MAX_SHOWN_LENGTH) + "…" : line;
    }
}
