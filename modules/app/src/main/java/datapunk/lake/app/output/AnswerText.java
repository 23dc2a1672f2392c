package datapunk.lake.app.output;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the answer to a question, or the reason why there is none. */
final class AnswerText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);
    private static final int NAME_WIDTH = 48;

    /** What one record of a subject is called, unless that is the subject without its plural ending. */
    private static final Map<String, String> NOUNS =
            Map.of("countries", "country", "contact", "interaction", "sleep", "night", "moves", "journey");

    private static final Map<String, String> PLURALS = Map.of("country", "countries", "person", "people");

    private final JsonObject answer;
    private final JsonObject question;

    private AnswerText(JsonObject answer) {
        this.answer = answer;
        this.question = answer.getJsonObject("interpretation");
    }

    /** Returns the lines above the results of a search, which are none unless its text was a question. */
    static List<String> format(JsonObject page) {
        if (page.containsKey("answer")) {
            return new AnswerText(page.getJsonObject("answer")).formatAnswer();
        }
        return page.containsKey("unanswered")
                ? new AnswerText(page.getJsonObject("unanswered")).formatReason()
                : List.of();
    }

    private List<String> formatReason() {
        String reason = switch (answer.getString("reason")) {
            case "ambiguous" -> "The name is ambiguous. Ask again with one of the names below.";
            case "no-data" -> "The lake has no data to answer this question.";
            case "no-match" -> "No record matches this question.";
            case "indexing" -> "Indexing is not finished. Ask again when it is.";
            default -> "The answer took too long. Ask again, or choose a shorter period.";
        };
        List<String> lines = new ArrayList<>(List.of(reason, formatQuestion()));
        list("candidates").forEach(candidate -> lines.add("  " + formatName(candidate)));
        return lines;
    }

    private List<String> formatAnswer() {
        List<String> lines = new ArrayList<>(List.of(formatSentence(), formatQuestion()));
        List<List<String>> rows = list("rows").map(this::formatRow).toList();
        if (!rows.isEmpty()) {
            lines.addAll(TextFormat.table(rows));
        }
        if (answer.getInteger("total_rows", 0) > rows.size()) {
            lines.add("These are the first " + rows.size() + " of " + TextFormat.number(answer.getLong("total_rows"))
                    + ".");
        }
        String days = list("evidence")
                .map(record -> record.getString("date"))
                .distinct()
                .collect(Collectors.joining(", "));
        if (!days.isEmpty()) {
            lines.addAll(TextFormat.wrap("The days behind it include " + days + ".", "", 80));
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

    private String formatSentence() {
        String operation = question.getString("operation");
        String date = answer.getString("date", "");
        String value = formatValue(answer);
        String name = list("evidence").findFirst().map(AnswerText::formatName).orElse("");
        List<JsonObject> rows = list("rows").toList();
        return switch (operation) {
            case "first", "last" ->
                "The " + operation + " time was on " + date + bracket(SearchPrinter.join(", ", name, value)) + ".";
            case "count", "total" -> "The total is " + value + ".";
            case "average" ->
                "The average is " + value + (question.containsKey("by") ? " per " + question.getString("by") : "")
                        + ".";
            case "largest" -> "The maximum was " + value + ", on " + date + bracket(name) + ".";
            case "rank" ->
                rows.isEmpty()
                        ? "There is nothing to rank."
                        : formatName(rows.getFirst()) + " comes first, with " + formatValue(rows.getFirst()) + ".";
            case "at" -> formatWhereabouts(rows);
            default -> "The list has " + TextFormat.number(answer.getLong("total_rows", 0L), "record") + ".";
        };
    }

    private static String formatWhereabouts(List<JsonObject> rows) {
        if (rows.size() == 1) {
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
        return question.stream()
                .filter(field -> !field.getKey().endsWith("_id"))
                .map(field -> field.getKey() + ": "
                        + (field.getValue() instanceof JsonArray days
                                ? days.stream().map(String::valueOf).collect(Collectors.joining(", "))
                                : field.getValue()))
                .collect(Collectors.joining(" · ", "Understood as ", ""));
    }

    private List<String> formatRow(JsonObject row) {
        String name = TextFormat.line(formatName(row), NAME_WIDTH);
        if (!row.containsKey("start")) {
            return List.of(name, formatValue(row));
        }
        Instant start = row.getInstant("start");
        long seconds = Duration.between(start, row.getInstant("end")).toSeconds();
        Stream<String> amounts = Stream.of(
                formatValue(row),
                row.containsKey("distance_m") ? formatDistance(row.getLong("distance_m")) : "",
                seconds > 0 ? formatDuration(seconds) : "");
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
        if (!holder.containsKey("value")) {
            return "";
        }
        double value = holder.getDouble("value");
        String unit = answer.getString("unit", "count");
        return switch (unit) {
            case "m" -> formatDistance(value);
            case "s" -> formatDuration(Math.round(value));
            default -> {
                String noun = unit.equals("count") ? nameCountedThing() : unit;
                yield formatNumber(value) + " " + (value == 1 ? noun : PLURALS.getOrDefault(noun, noun + "s"));
            }
        };
    }

    private String nameCountedThing() {
        if (question.getString("operation").equals("count") && question.containsKey("by")) {
            return question.getString("by");
        }
        String subject = question.getString("subject");
        return switch (question.getString("channel", question.getString("mode", ""))) {
            case "email" -> "email";
            case "call" -> "call";
            case "chat", "written" -> "message";
            case "plane" -> "flight";
            default -> NOUNS.getOrDefault(subject, subject.substring(0, subject.length() - 1));
        };
    }

    private static String formatDistance(double metres) {
        return metres < 1_000 ? Math.round(metres) + " m" : formatNumber(metres / 1_000) + " km";
    }

    private static String formatDuration(long seconds) {
        long minutes = Math.round(seconds / 60.0);
        return seconds < 60
                ? seconds + " s"
                : (minutes < 60 ? "" : TextFormat.number(minutes / 60) + " h ") + minutes % 60 + " min";
    }

    private static String formatNumber(double value) {
        return new DecimalFormat(value < 1 ? "0.###" : "#,##0.#", DecimalFormatSymbols.getInstance(Locale.ROOT))
                .format(value);
    }

    private static String bracket(String text) {
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    private Stream<JsonObject> list(String name) {
        return answer.getJsonArray(name, new JsonArray()).stream().map(JsonObject.class::cast);
    }
}
