package datapunk.lake.app.output;

import datapunk.lake.bus.search.AnswersApi.AnswerProblem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the answer to a question, or the reason why there is none. */
final class AnswerText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);
    private static final int NAME_WIDTH = 48;

    private final JsonObject answer;
    private final JsonObject question;

    private AnswerText(JsonObject answer) {
        this.answer = answer;
        this.question = answer.getJsonObject("interpretation");
    }

    /** Returns the lines above the results of a search, which are none unless its text was a question. */
    static List<String> format(JsonObject page) {
        List<String> lines = new ArrayList<>();
        if (page.containsKey("corrected_question")) {
            lines.add("Read as: " + page.getString("corrected_question"));
        }
        if (page.containsKey("answer")) {
            lines.addAll(new AnswerText(page.getJsonObject("answer")).formatAnswer());
        } else if (page.containsKey("unanswered")) {
            lines.addAll(new AnswerText(page.getJsonObject("unanswered")).formatReason());
        } else if (page.containsKey("not_understood")) {
            lines.addAll(formatRefusal(page.getJsonObject("not_understood")));
        }
        if (page.containsKey("scans_pending")) {
            lines.add("Text recognition is still reading scanned documents, so this may change.");
        }
        if (page.getValue("answer_problem") instanceof JsonObject problem) {
            lines.add(problem.getString("detail"));
        }
        return lines;
    }

    /** Whether the line "Read as" already shows a correction of the search. */
    static boolean showsCorrection(JsonObject page, JsonObject typo) {
        return page.containsKey("corrected_question")
                && Stream.of(page.getString("corrected_question").split("(?U)\\W+"))
                        .noneMatch(typo.getString("word")::equalsIgnoreCase);
    }

    private static List<String> formatRefusal(JsonObject reason) {
        List<String> words = reason.getJsonArray("words").stream()
                .map(word -> "\"" + word + "\"")
                .toList();
        String problem = words.isEmpty()
                ? "The question could not be answered in this form."
                : (words.size() == 1 ? "The word " : "The words ") + String.join(", ", words)
                        + " could not be understood in this question.";
        return reason.containsKey("suggestion")
                ? List.of(problem, "You could ask: " + reason.getString("suggestion"))
                : List.of(problem);
    }

    private List<String> formatReason() {
        String reason = switch (answer.getString("reason")) {
            case "ambiguous" ->
                list("candidates").anyMatch(candidate -> candidate.containsKey("date"))
                        ? "Several records match. Ask again with the date of one, or with \"first\" or \"last\"."
                        : "The name is ambiguous. Ask again with one of the names below.";
            case "no-anchor" -> "The trip, appointment or other record that the question refers to was not found.";
            case "no-data" ->
                question.getString("subject").equals("birthdays")
                        ? "The lake has no such birthday. They come from contact cards, and yours from People > You."
                        : "The lake has no data to answer this question.";
            case "no-match" -> "No record matches this question.";
            case "indexing" -> AnswerProblem.INDEXING.detail();
            default -> "The answer took too long. Ask again, or choose a shorter period.";
        };
        List<String> lines = new ArrayList<>(List.of(reason, formatQuestion()));
        list("candidates")
                .forEach(candidate -> lines.add(
                        "  " + SearchPrinter.join("  ", candidate.getString("date", ""), formatName(candidate))));
        return lines;
    }

    private List<String> formatAnswer() {
        List<String> lines = new ArrayList<>(List.of(formatSentence(), formatQuestion()));
        Optional.ofNullable(answer.getJsonObject("anchor"))
                .map(AnswerText::formatAnchor)
                .ifPresent(lines::add);
        List<List<String>> rows = formatRows();
        if (!rows.isEmpty()) {
            lines.addAll(TextFormat.table(rows));
        }
        if (answer.getInteger("total_rows", 0) > rows.size()) {
            lines.add("These are the first " + rows.size() + " of " + TextFormat.number(answer.getLong("total_rows"))
                    + ".");
        }
        if (answer.containsKey("ties")) {
            lines.add("It is tied with " + TextFormat.number(answer.getLong("ties"), "other") + ".");
        }
        String days = list("evidence")
                .map(record -> record.getString("date"))
                .distinct()
                .collect(Collectors.joining(", "));
        if (!days.isEmpty()) {
            lines.addAll(TextFormat.wrap("The days behind it include " + days + ".", "", 80));
        }
        lines.addAll(formatSources());
        if (answer.containsKey("from_photos")) {
            lines.add("It includes " + TextFormat.number(answer.getLong("from_photos"), "day")
                    + " known only from photos.");
        }
        if (answer.getLong("days_without_data") > 0) {
            lines.add("There is no data for " + TextFormat.number(answer.getLong("days_without_data"), "day") + ".");
        }
        if (answer.getLong("records_without_value") > 0) {
            lines.add("It leaves out " + TextFormat.number(answer.getLong("records_without_value"), "record")
                    + " without a value.");
        }
        Optional.ofNullable(answer.getString("data_from"))
                .ifPresent(day -> lines.add("The data begins on " + day + "."));
        Optional.ofNullable(answer.getString("data_to")).ifPresent(day -> lines.add("The data ends on " + day + "."));
        return lines;
    }

    private List<String> formatSources() {
        List<String> lines = new ArrayList<>();
        if (answer.containsKey("sources")) {
            lines.add("It is based on "
                    + formatField(answer.getValue("sources")).replace("texts", "the totals in emails and documents")
                    + ".");
        }
        if (hasSeveralCurrencies()) {
            lines.add("Currencies are not converted, so each has its own result.");
        }
        if (answer.getLong("payments_without_place", 0L) > 0) {
            lines.add("It leaves out " + TextFormat.number(answer.getLong("payments_without_place"), "payment")
                    + " without a place.");
        }
        return lines;
    }

    private boolean hasSeveralCurrencies() {
        return answer.getString("unit", "").equals("money") && !answer.containsKey("currency");
    }

    private static String formatAnchor(JsonObject anchor) {
        String first = anchor.getString("date");
        String last = anchor.getString("last_date");
        String name = anchor.getString("name", "");
        long count = anchor.getLong("count");
        String records = count > 1 ? TextFormat.number(count, "record") + bracket(name) : name;
        return "It refers to " + SearchPrinter.join(", ", records, first.equals(last) ? first : first + " to " + last)
                + ".";
    }

    private String formatSentence() {
        String operation = question.getString("operation");
        String date = answer.getString("date", "");
        String value = formatValue(answer);
        String name = list("evidence").findFirst().map(AnswerText::formatName).orElse("");
        List<JsonObject> rows = list("rows").toList();
        if (question.containsKey("shows")) {
            return formatPhotoCount();
        }
        if (hasSeveralCurrencies() && operation.matches("largest|smallest|rank|compare")) {
            return "These are the results for each currency.";
        }
        return switch (operation) {
            case "first", "last", "next" ->
                describeOccasion(operation) + " on " + date + bracket(SearchPrinter.join(", ", name, value)) + ".";
            case "count", "total" ->
                "The total is " + value + (question.containsKey("without") ? " without a matching record." : ".");
            case "average" ->
                "The average is " + value + (question.containsKey("by") ? " per " + question.getString("by") : "")
                        + ".";
            case "largest" -> "The maximum was " + value + ", on " + date + bracket(name) + ".";
            case "smallest" ->
                date.isEmpty()
                        ? answer.getString("name", "") + " has the least, with " + value + "."
                        : "The minimum was " + value + ", on " + date + bracket(name) + ".";
            case "rank" ->
                rows.isEmpty()
                        ? "There is nothing to rank."
                        : formatName(rows.getFirst()) + " comes first, with " + formatValue(rows.getFirst()) + ".";
            case "compare" -> formatComparison(rows);
            case "at" -> formatWhereabouts(rows);
            default -> "The list has " + TextFormat.number(answer.getLong("total_rows", 0L), "record") + ".";
        };
    }

    private String formatPhotoCount() {
        String subject = "\"" + question.getString("shows") + "\"";
        long count = answer.getLong("value");
        return count == 0
                ? "None found: no photo seems to show " + subject + "."
                : "About " + TextFormat.number(count, "photo") + (count == 1 ? " seems" : " seem") + " to show "
                        + subject + ".";
    }

    private String describeOccasion(String operation) {
        String noun = switch (question.getString("subject")) {
            case "homes" -> "move";
            case "health" -> "reading";
            case "birthdays" -> "birthday";
            case "spending" -> "payment";
            case "purchases" -> "one";
            default -> "time";
        };
        return "The " + operation + " " + noun + (operation.equals("next") ? " is" : " was");
    }

    private static String formatComparison(List<JsonObject> rows) {
        double most =
                rows.stream().mapToDouble(row -> row.getDouble("value")).max().orElse(0);
        List<String> winners = rows.stream()
                .filter(row -> row.getDouble("value") == most)
                .map(AnswerText::formatName)
                .toList();
        return winners.size() == 1
                ? "The highest value is that of " + winners.getFirst() + "."
                : "There is a tie between " + String.join(" and ", winners) + ".";
    }

    private static String formatWhereabouts(List<JsonObject> rows) {
        if (rows.size() == 1 && !rows.getFirst().containsKey("from_photos")) {
            return (rows.getFirst().containsKey("mode") ? "You were travelling: " : "You were at ")
                    + formatName(rows.getFirst()) + ".";
        }
        String towns = rows.stream()
                .flatMap(row -> Stream.ofNullable(row.getString("town")))
                .distinct()
                .collect(Collectors.joining(", "));
        return towns.isEmpty() ? "This is where you were." : "You were in " + towns + ".";
    }

    private String formatQuestion() {
        return "Understood as " + formatFields(question, question, " · ");
    }

    /** Formats the fields of the question, or of one of its sides. The context is the whole question about that side. */
    private String formatFields(JsonObject fields, JsonObject context, String separator) {
        return fields.stream()
                .filter(field -> !field.getKey().endsWith("_id"))
                .map(field -> switch (field.getKey()) {
                    case "min", "max" -> new AnswerAmounts(context).formatLimit(field.getKey());
                    case "related" -> {
                        JsonObject related = fields.getJsonObject("related");
                        yield "related: (" + formatFields(related, related, ", ") + ")";
                    }
                    case "sides" -> "sides: " + formatSides();
                    default -> field.getKey() + ": " + formatField(fields.getValue(field.getKey()));
                })
                .collect(Collectors.joining(separator));
    }

    private static String formatField(Object value) {
        return value instanceof JsonArray days
                ? days.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : String.valueOf(value);
    }

    private String formatSides() {
        return listSides().stream()
                .map(side -> side.isEmpty()
                        ? "all"
                        : formatFields(side, question.copy().mergeIn(side), ", "))
                .collect(Collectors.joining(" vs "));
    }

    private List<JsonObject> listSides() {
        return question.getJsonArray("sides", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    /** Each row of a comparison counts the records of its own side. */
    private List<List<String>> formatRows() {
        List<JsonObject> rows = list("rows").toList();
        List<JsonObject> sides = listSides();
        return IntStream.range(0, rows.size())
                .mapToObj(i -> formatRow(
                        rows.get(i),
                        sides.isEmpty() ? question : question.copy().mergeIn(sides.get(i % sides.size()))))
                .toList();
    }

    private List<String> formatRow(JsonObject row, JsonObject ofQuestion) {
        String name = TextFormat.line(formatName(row), NAME_WIDTH);
        if (!row.containsKey("start")) {
            return List.of(name, formatValue(row, ofQuestion));
        }
        if (row.containsKey("from_photos")) {
            return List.of(
                    row.getString("date"), name, SearchPrinter.join(", ", formatValue(row), "according to photos"));
        }
        if (answer.containsKey("sources")) {
            return List.of(row.getString("date"), name, formatValue(row));
        }
        if (question.getString("subject").equals("homes")) {
            LocalDate last =
                    LocalDate.ofInstant(row.getInstant("end").minusMillis(1), ZoneId.of(row.getString("zone")));
            return List.of(row.getString("date") + " to " + last, name, formatValue(row));
        }
        Instant start = row.getInstant("start");
        long seconds = Duration.between(start, row.getInstant("end")).toSeconds();
        Stream<String> amounts = Stream.of(
                formatValue(row),
                row.containsKey("distance_m") ? AnswerAmounts.formatDistance(row.getLong("distance_m")) : "",
                seconds > 0 ? AnswerAmounts.formatDuration(seconds) : "");
        return List.of(
                TIME.format(start.atZone(ZoneId.of(row.getString("zone")))),
                name,
                SearchPrinter.join(", ", amounts.distinct().toArray(String[]::new)));
    }

    private static String formatName(JsonObject row) {
        String name = row.getString("name", "");
        String detail = SearchPrinter.join(
                ", ",
                Stream.of("detail", "town", "mode", "sport")
                        .map(field -> row.getString(field, ""))
                        .toArray(String[]::new));
        return name.isEmpty() || name.equals(detail) ? detail : name + bracket(detail);
    }

    private String formatValue(JsonObject holder) {
        return formatValue(holder, question);
    }

    private String formatValue(JsonObject holder, JsonObject ofQuestion) {
        String money = AnswerAmounts.formatMoney(holder);
        return money.isEmpty() && holder.containsKey("value")
                ? new AnswerAmounts(ofQuestion)
                        .formatValue(holder.getDouble("value"), answer.getString("unit", "count"))
                : money;
    }

    private static String bracket(String text) {
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    private Stream<JsonObject> list(String name) {
        return answer.getJsonArray(name, new JsonArray()).stream().map(JsonObject.class::cast);
    }
}
