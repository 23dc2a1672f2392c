package datapunk.lake.bench.ask;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text that a model or the parser has given for a question, and its grade. */
public record GradedReply(Verdict verdict, String text) {
    /** Grades the prose of a response of {@code /api/ask}. The numbers of citations are not part of it. */
    static GradedReply gradeModel(KnownQuestion question, JsonObject reply) {
        String prose = list(reply, "parts").stream()
                .filter(part -> !part.containsKey("source") && !"citation".equals(part.getString("mark")))
                .map(part -> part.getString("text"))
                .collect(Collectors.joining());
        return new GradedReply(reply.getBoolean("declined") ? Verdict.DECLINED : Verdict.grade(question, prose), prose);
    }

    /** Grades the answer in a response of {@code /api/search}. Results and quoted passages are not an answer. */
    static GradedReply gradeParser(KnownQuestion question, JsonObject page) {
        if (!(page.getValue("answer") instanceof JsonObject answer)) {
            return new GradedReply(Verdict.DECLINED, "");
        }
        List<JsonObject> rows = list(answer, "rows");
        boolean isWhereabouts =
                answer.getJsonObject("interpretation").getString("operation").equals("at");
        String text = Stream.concat(
                        Stream.of(formatValue(answer), answer.getString("date"), answer.getString("name")),
                        rows.stream()
                                .limit(isWhereabouts ? rows.size() : 1)
                                .flatMap(row -> Stream.of(row.getString("name"), row.getString("town"))))
                .filter(Objects::nonNull)
                .filter(field -> !field.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
        return new GradedReply(Verdict.grade(question, text), text);
    }

    private static String formatValue(JsonObject answer) {
        return answer.containsKey("value")
                ? BigDecimal.valueOf(answer.getDouble("value"))
                                .stripTrailingZeros()
                                .toPlainString() + " " + answer.getString("unit", "")
                : "";
    }

    private static List<JsonObject> list(JsonObject parent, String field) {
        return parent.getJsonArray(field, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }
}
