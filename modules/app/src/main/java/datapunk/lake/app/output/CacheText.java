package datapunk.lake.app.output;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Status of the cache as text: a verdict, a table, sentences. */
public final class CacheText {
    private static final String ROW = "  %-8s  %-11s  %-7s  %9s  %9s  %8s  %5s  %7s";
    private static final DateTimeFormatter AT =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    private CacheText() {}

    /** The whole status. @param cache as JSON from the API @param width characters per line */
    public static List<String> lines(JsonObject cache, int width) {
        var lines = new ArrayList<>(TextFormat.wrap(cache.getString("verdict"), "", width));
        lines.add("");
        List<JsonObject> regions = objects(cache.getJsonArray("regions"));
        table(lines, regions);
        for (JsonObject region : regions) {
            if (region.getString("advice") != null) {
                lines.addAll(
                        TextFormat.wrap(region.getString("name") + ": " + region.getString("advice"), "  ", width));
            }
        }
        lines.add("");
        lines.addAll(warmer(cache.getJsonObject("warmer"), width));
        JsonObject node = cache.getJsonObject("node");
        lines.addAll(TextFormat.wrap(
                "process " + node.getString("id") + ": "
                        + node.getJsonObject("redis").getString("detail"),
                "  ",
                width));
        for (Object notice : cache.getJsonArray("notices")) {
            lines.addAll(TextFormat.wrap("Notice: " + notice, "  ", width));
        }
        return lines;
    }

    /** One region. @param region as JSON from the API @param width characters per line */
    public static List<String> region(JsonObject region, int width) {
        var lines = new ArrayList<String>();
        table(lines, List.of(region));
        return lines;
    }

    private static void table(List<String> lines, List<JsonObject> regions) {
        lines.add(row("region", "policy", "level", "in memory", "limit", "entries", "hits", "saved"));
        for (JsonObject region : regions) {
            Double hits = region.getDouble("hitRatio");
            lines.add(row(
                    region.getString("name"),
                    region.getString("policy"),
                    region.getString("level"),
                    bytes(region.getLong("bytes")),
                    bytes(region.getLong("boundBytes")),
                    TextFormat.number(region.getLong("answers")),
                    hits == null ? "–" : String.format(Locale.ROOT, "%.0f%%", hits * 100),
                    String.format(Locale.ROOT, "%.1f s", region.getDouble("databaseSecondsSaved"))));
        }
    }

    private static String row(Object... cells) {
        return String.format(Locale.ROOT, ROW, cells);
    }

    private static String bytes(long bytes) {
        return bytes < 1 << 20
                ? String.format(Locale.ROOT, "%.1f KiB", bytes / 1024.0)
                : String.format(Locale.ROOT, "%.1f MiB", bytes / 1048576.0);
    }

    /** The warming. @param warmer as JSON from the API @param width characters per line */
    public static List<String> warmer(JsonObject warmer, int width) {
        JsonObject control = warmer.getJsonObject("control");
        var lines = new ArrayList<>(TextFormat.wrap(
                "warming " + warmer.getString("status") + ": " + warmer.getString("sentence"), "  ", width));
        if (warmer.getLong("loads") > 0) {
            lines.addAll(TextFormat.wrap(
                    TextFormat.number(warmer.getLong("loads"), "result") + " prefetched, "
                            + TextFormat.number(warmer.getLong("useful")) + " used. " + control.getString("sentence"),
                    "  ",
                    width));
        }
        return lines;
    }

    /** Why an answer is cached. @param why as JSON from the API @param width characters per line */
    public static List<String> why(JsonObject why, int width) {
        var lines = new ArrayList<>(TextFormat.wrap(
                why.getString("question") + " (" + why.getString("region") + "): " + why.getString("sentence"),
                "",
                width));
        for (JsonObject event : objects(why.getJsonArray("events"))) {
            String when = AT.format(Instant.parse(event.getString("at")));
            lines.addAll(TextFormat.wrap(
                    when + "  " + event.getString("what") + ": " + event.getString("sentence"), "  ", width));
        }
        return lines;
    }

    private static List<JsonObject> objects(JsonArray array) {
        return array.stream()
                .flatMap(item -> item instanceof JsonObject object ? Stream.of(object) : Stream.empty())
                .toList();
    }
}
