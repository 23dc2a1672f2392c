package datapunk.lake.app.output;

import datapunk.lake.bus.store.OrderDetails;
import datapunk.lake.bus.store.PaymentAmount;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The health values and entries that {@code lake day} prints. */
public final class DayText {
    private static final int MAX_ENTRIES = 50;
    private static final int TITLE_WIDTH = 70;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);

    private DayText() {}

    /** One line per series of {@code /api/vitals/series}, after an empty line. */
    public static List<String> health(JsonArray series) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < series.size(); i++) {
            JsonObject one = series.getJsonObject(i);
            JsonObject point = one.getJsonArray("points").getJsonObject(0);
            String name = point.containsKey("inBedDays") ? "Time in bed" : name(one.getString("kind"));
            lines.add(String.format(Locale.ROOT, "  %-24s%s", name, value(one.getString("unit"), point)));
        }
        return section(lines);
    }

    /** One line per entry of {@code /api/entries} and per conversation or listening session, after an empty line. */
    public static List<String> entries(JsonArray all, ZoneId zone) {
        List<JsonObject> entries = all.stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.groupingBy(
                        entry -> entry.getString("conversation", entry.getString("session", entry.encode())),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .flatMap(DayText::rows)
                .toList();
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < Math.min(entries.size(), MAX_ENTRIES); i++) {
            JsonObject entry = entries.get(i);
            String time = entry.getBoolean("wholeDay", false)
                    ? ""
                    : CLOCK.format(Instant.ofEpochMilli(entry.getLong("start")).atZone(zone));
            String title = TextFormat.line(title(entry), TITLE_WIDTH);
            lines.add(String.format(Locale.ROOT, "  %-7s%-11s%s", time, name(entry.getString("kind")), title)
                    .stripTrailing());
        }
        if (entries.size() > MAX_ENTRIES) {
            lines.add("  " + TextFormat.number(entries.size() - MAX_ENTRIES) + " more. Use --json to list all.");
        }
        return section(lines);
    }

    private static Stream<JsonObject> rows(List<JsonObject> group) {
        JsonObject first = group.getFirst();
        if (first.containsKey("conversation")) {
            return Stream.of(summarise(group));
        }
        if (first.containsKey("session")) {
            String more = group.size() > 1 ? " and " + TextFormat.number(group.size() - 1L) + " more" : "";
            String title = TextFormat.line(first.getString("title", "Untitled"), TITLE_WIDTH / 2);
            return Stream.of(first.copy().put("kind", "listening").put("title", title + more));
        }
        return group.stream();
    }

    private static String title(JsonObject entry) {
        String title = entry.getString(entry.getString("kind").equals("post") ? "text" : "title", "");
        if (entry.containsKey("cancelled")) {
            return "Cancelled: " + title;
        }
        Optional<PaymentAmount> payment =
                PaymentAmount.read(entry.getJsonObject("payment", new JsonObject())::getValue);
        if (payment.isPresent()) {
            return payment.get().format() + "  " + (title.isEmpty() ? entry.getString("text", "") : title);
        }
        String order = OrderDetails.read(entry.getJsonObject("order", new JsonObject())::getValue)
                .map(OrderDetails::format)
                .orElse("");
        if (!order.isEmpty()) {
            return title + " (" + order + ")";
        }
        return entry.containsKey("profile") ? entry.getString("profile") + ": " + title : title;
    }

    /** The first entry of a conversation, with its numbers of messages and calls after the name. */
    private static JsonObject summarise(List<JsonObject> conversation) {
        long calls = conversation.stream()
                .filter(entry -> entry.getString("kind").equals("call"))
                .count();
        long messages = conversation.size() - calls;
        String counts = Stream.of(
                        messages > 0 ? TextFormat.number(messages, "message") : "",
                        calls > 0 ? TextFormat.number(calls, "call") : "")
                .filter(count -> !count.isEmpty())
                .collect(Collectors.joining(", "));
        String name = TextFormat.line(conversation.getLast().getString("title", ""), TITLE_WIDTH / 2);
        return conversation
                .getFirst()
                .copy()
                .put("kind", messages > 0 ? "chat" : "call")
                .put("title", (name + " (" + counts + ")").strip());
    }

    private static List<String> section(List<String> lines) {
        if (!lines.isEmpty()) {
            lines.addFirst("");
        }
        return lines;
    }

    private static String name(String kind) {
        return kind.substring(0, 1).toUpperCase(Locale.ROOT) + kind.substring(1).replace('_', ' ');
    }

    static String hoursAndMinutes(double seconds) {
        long minutes = Math.round(seconds / 60);
        return minutes / 60 + " h " + minutes % 60 + " min";
    }

    private static String value(String unit, JsonObject point) {
        double value = point.getDouble("value");
        if (unit.equals("s")) {
            return hoursAndMinutes(value);
        }
        boolean isWhole = point.containsKey("total") || unit.equals("1/min");
        var format = new DecimalFormat(isWhole ? "#,##0" : "#,##0.##", DecimalFormatSymbols.getInstance(Locale.ROOT));
        String min = format.format(point.getDouble("min"));
        String max = format.format(point.getDouble("max"));
        return format.format(value)
                + (unit.equals("1") ? "" : unit.equals("1/min") ? "/min" : " " + unit)
                + (min.equals(max) ? "" : " (" + min + " to " + max + ")");
    }
}
