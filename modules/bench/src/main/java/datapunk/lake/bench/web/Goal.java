package datapunk.lake.bench.web;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * A measured value, and how large it may be.
 *
 * @param field its name in the result
 * @param most the goal; without one the value only explains others
 */
record Goal(String field, String meaning, OptionalDouble most) {
    /** All values, in the order of the table. */
    static final List<Goal> ALL = List.of(
            of("life_server_ms", "/api/life, not cached", 300),
            of("life_complete_ms", "Life page, fully rendered", 1500),
            of("life_ribbon_ms", "  until the ribbon is shown"),
            of("life_webgl_ms", "  until MapLibre renders the map"),
            of("day_ms", "the next day, after a key press", 50),
            of("day_server_ms", "  /api/diary of a day, not cached"),
            of("map_tile_ms", "a route tile of the home town, not cached"),
            of("map_tiles_p95_ms", "  the tiles around it, 95th percentile"),
            of("js_gzip_kb_without_map", "Life page scripts without MapLibre, kB", 160),
            of("long_tasks_over_100ms", "application tasks longer than 100 ms", 0),
            of("longest_own_ms", "  longest application task"),
            of("longest_map_ms", "  longest MapLibre task"),
            of("off_origin", "requests to other origins", 0),
            of("axe_serious", "serious accessibility violations", 0));

    private static Goal of(String field, String meaning, double most) {
        return new Goal(field, meaning, OptionalDouble.of(most));
    }

    private static Goal of(String field, String meaning) {
        return new Goal(field, meaning, OptionalDouble.empty());
    }

    /** The values of a life as a table; those that miss their goal are marked. */
    static String table(String life, JsonObject values) {
        var table = new StringBuilder(String.format(Locale.ROOT, "%-50s %9s%n", life, "measured"));
        for (Goal goal : ALL) {
            double value = values.getDouble(goal.field);
            table.append(String.format(Locale.ROOT, "%-50s %,9.0f%s%n", goal.meaning, value, goal.verdict(value)));
        }
        return table.toString();
    }

    private String verdict(double value) {
        if (most.isEmpty()) {
            return "";
        }
        String goal = String.format(Locale.ROOT, "  goal %,.0f", most.getAsDouble());
        return value > most.getAsDouble() ? goal + ": missed" : goal;
    }
}
