package datapunk.lake.app.cli.ask;

import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.SearchPrinter;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the lake's own answers, the model's prose and its sources. Each line of the prose begins with {@code >}, so
 * that it cannot pass for a line of the lake.
 */
final class ReplyPrinter {
    private static final String QUOTE = "> ";
    private static final String UNCHECKED_MARK = "[?]";
    private static final String LINK_MARK = "[!]";

    private final Terminal out;
    private final SearchPrinter answers;

    ReplyPrinter(Terminal out, ZoneId zone) {
        this.out = out;
        this.answers = new SearchPrinter(out, zone);
    }

    /** Prints the lake's own answer, if the step has one. */
    void printAnswer(JsonObject step) {
        if (step.containsKey("answer") || step.containsKey("unanswered")) {
            out.say("From the lake itself, in step " + step.getInteger("number") + ":");
            answers.printAnswer(step);
            out.say("");
        }
    }

    void printReply(JsonObject reply) {
        String model = "The language model " + reply.getString("model");
        out.say(model
                + (reply.getBoolean("declined") ? " found no answer in your data." : " writes, and may be wrong:"));
        printProse(list(reply, "parts"));
        if (reply.containsKey("limit")) {
            out.say(describeLimit(reply.getString("limit")));
        }
        printSources(list(reply, "sources"));
    }

    private void printProse(List<JsonObject> parts) {
        String prose = parts.stream().map(ReplyPrinter::formatPart).collect(Collectors.joining());
        prose.strip()
                .lines()
                .flatMap(line -> TextFormat.wrap(line, QUOTE, out.width()).stream())
                .forEach(out::say);
        List<String> marks = parts.stream().map(ReplyPrinter::chooseMark).toList();
        if (marks.contains(UNCHECKED_MARK)) {
            out.say(UNCHECKED_MARK + " No tool returned this number, date or citation.");
        }
        if (marks.contains(LINK_MARK)) {
            out.say(LINK_MARK + " The lake removed a link here.");
        }
    }

    /** The text of an unknown citation is already the mark. */
    private static String formatPart(JsonObject part) {
        String text = part.getString("text");
        return text.equals(UNCHECKED_MARK) ? text : text + chooseMark(part);
    }

    private static String chooseMark(JsonObject part) {
        return switch (part.getString("mark", "")) {
            case "" -> "";
            case "link" -> LINK_MARK;
            default -> UNCHECKED_MARK;
        };
    }

    private static String describeLimit(String limit) {
        return switch (limit) {
            case "calls" -> "The model reached the limit of tool calls, so it may have missed something.";
            case "tokens" -> "The model reached the limit of tokens, so it may have missed something.";
            default -> "The text reached its greatest length and was cut off.";
        };
    }

    private void printSources(List<JsonObject> sources) {
        if (sources.isEmpty()) {
            return;
        }
        out.say("");
        out.say("Sources:");
        for (JsonObject source : sources) {
            String kind = source.getString("kind", source.getString("type")).replace('_', ' ');
            out.say("[" + source.getInteger("number") + "] "
                    + Stream.of(source.getString("date", ""), kind, source.getString("title"))
                            .filter(Predicate.not(String::isBlank))
                            .collect(Collectors.joining(" · ")));
            out.say("    ID " + source.getString("id"));
        }
        if (sources.stream().anyMatch(source -> source.getString("type").equals("record"))) {
            out.say("To read a record, run: " + CommandName.with("search --show ID"));
        }
    }

    private static List<JsonObject> list(JsonObject parent, String field) {
        return EditClient.objects(parent.getJsonArray(field)).toList();
    }
}
