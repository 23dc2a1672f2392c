package datapunk.lake.app.output;

import datapunk.lake.bus.store.PaymentAmount;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the amounts of an answer and of its question, each with its unit or with the thing that it counts. */
final class AnswerAmounts {
    /** What one record of a subject is called, unless that is the subject without its plural ending. */
    private static final Map<String, String> NOUNS = Map.of(
            "countries", "country",
            "contact", "interaction",
            "sleep", "night",
            "moves", "journey",
            "watches", "viewing",
            "events", "appointment",
            "searches", "search",
            "pages", "web page",
            "spending", "payment");

    private static final Map<String, String> PLURALS =
            Map.of("country", "countries", "person", "people", "search", "searches");

    /** The unit of each measure, other than a count and the value of a health series. */
    private static final Map<String, String> UNITS = Map.of(
            "distance", "m",
            "duration", "s",
            "days", "day",
            "nights", "night",
            "heart_rate", "bpm",
            "energy", "kcal",
            "elevation", "m");

    private final JsonObject question;

    AnswerAmounts(JsonObject question) {
        this.question = question;
    }

    /** Formats a value of the answer. An ascent, a height and an altitude stay in metres. */
    String formatValue(double value, String unit) {
        boolean isHeight = question.getString("measure", "").equals("elevation")
                || question.getString("kind", "").matches("height|altitude");
        if (unit.equals("count")) {
            boolean countsGroups = question.getString("operation").equals("count") && question.containsKey("by");
            return formatCount(value, countsGroups ? question.getString("by") : nameRecord());
        }
        return formatAmount(value, unit, isHeight);
    }

    /** Formats the exact amounts of an answer, or the one of a row. It is empty unless they are money. */
    static String formatMoney(JsonObject holder) {
        return holder
                .getJsonArray("amounts", holder.containsKey("amount") ? JsonArray.of(holder) : JsonArray.of())
                .stream()
                .map(one -> PaymentAmount.read(((JsonObject) one)::getValue)
                        .orElseThrow()
                        .format())
                .collect(Collectors.joining(" and "));
    }

    /** Formats {@code min} or {@code max}. The parser excludes a number by a hundredth, so 10000.01 is "over 10 km". */
    String formatLimit(String name) {
        boolean isMin = name.equals("min");
        double limit = question.getDouble(name);
        boolean isExcluded = Math.floorMod(Math.round(100 * limit), 100) == (isMin ? 1 : 99);
        double amount = isExcluded ? Math.rint(limit) : limit;
        String bounded = question.getString("bounded", "value");
        String text = switch (bounded) {
            case "count" -> formatCount(amount, nameRecord()) + " a day";
            case "value", "amount" -> formatNumber(amount, 2);
            case "distance" ->
                amount < 1_000 ? formatNumber(amount, 2) + " m" : formatNumber(amount / 1_000, 3) + " km";
            default -> formatAmount(amount, UNITS.getOrDefault(bounded, ""), true);
        };
        if (isExcluded) {
            return (isMin ? "over " : "under ") + text;
        }
        return (isMin ? "at least " : "at most ") + text;
    }

    private String nameRecord() {
        String subject = question.getString("subject");
        if (subject.equals("health") || (subject.equals("watches") && question.containsKey("kind"))) {
            return question.getString("kind", "").replaceAll("s$", "");
        }
        return switch (question.getString("channel", question.getString("mode", ""))) {
            case "email" -> "email";
            case "call" -> "call";
            case "chat", "written" -> "message";
            case "plane" -> "flight";
            default -> NOUNS.getOrDefault(subject, subject.substring(0, subject.length() - 1));
        };
    }

    private static String formatAmount(double value, String unit, boolean isHeight) {
        return switch (unit) {
            case "m" -> isHeight ? formatNumber(value, 2) + " m" : formatDistance(value);
            case "s" -> formatDuration(Math.round(value));
            case "day", "night" -> formatCount(value, unit);
            case "%" -> formatNumber(value, 2) + unit;
            case "1/min" -> formatNumber(value, 2) + " per minute";
            default -> formatNumber(value, 2) + " " + unit;
        };
    }

    private static String formatCount(double value, String noun) {
        return formatNumber(value, value < 1 ? 3 : 1) + " "
                + (value == 1 ? noun : PLURALS.getOrDefault(noun, noun + "s"));
    }

    static String formatDistance(double metres) {
        return metres < 1_000 ? Math.round(metres) + " m" : formatNumber(metres / 1_000, 1) + " km";
    }

    static String formatDuration(long seconds) {
        long minutes = Math.round(seconds / 60.0);
        return seconds < 60
                ? seconds + " s"
                : (minutes < 60 ? "" : TextFormat.number(minutes / 60) + " h ") + minutes % 60 + " min";
    }

    private static String formatNumber(double value, int decimals) {
        return new DecimalFormat("#,##0." + "#".repeat(decimals), DecimalFormatSymbols.getInstance(Locale.ROOT))
                .format(value);
    }
}
