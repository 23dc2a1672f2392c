package datapunk.lake.bench.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The figures of all drills, their totals, and the goals that they miss. A total is absent if none of its drills ran. */
final class Report {
    /** The largest acceptable value of each total. */
    private static final List<Map.Entry<String, Integer>> GOALS = List.of(
            Map.entry("lost", 0),
            Map.entry("duplicated", 0),
            Map.entry("acked_without_quorum", 0),
            Map.entry("wrong_responses", 0),
            Map.entry("outdated_lakes", 0),
            Map.entry("slowest_refusal_s", 15),
            Map.entry("host_loss_s", 45),
            Map.entry("rejoin_s", 90),
            Map.entry("quorum_over_local", 3));

    private static final List<String> SUMS = List.of(
            "acknowledged",
            "imported",
            "lost",
            "duplicated",
            "acked_without_quorum",
            "wrong_responses",
            "outdated_lakes");
    private static final List<String> MAXIMA = List.of("slowest_refusal_s", "rejoin_s", "quorum_over_local");
    private static final List<String> MUST_HOLD = List.of("during_import", "import_complete", "pitr_exact");

    private final JsonObject totals = new JsonObject();
    private final JsonObject drills = new JsonObject();

    static double rounded(double value) {
        return Math.round(value * 1000) / 1000.0;
    }

    /** Adds the figures of a drill. Those of the control stay out of the totals. */
    void add(Drill drill, JsonObject figures) {
        drills.put(drill.id(), figures);
        if (drill == Drill.CONTROL) {
            totals.put("control_lost", figures.getLong("lost"));
            return;
        }
        SUMS.stream()
                .filter(figures::containsKey)
                .forEach(name -> totals.put(name, totals.getLong(name, 0L) + figures.getLong(name)));
        MAXIMA.stream().filter(figures::containsKey).forEach(name -> raise(name, figures.getDouble(name)));
        if (drill.losesHost()) {
            raise("host_loss_s", figures.getDouble("writable_s"));
        }
        MUST_HOLD.stream()
                .filter(figures::containsKey)
                .forEach(name -> totals.put(name, totals.getBoolean(name, true) && figures.getBoolean(name)));
    }

    private void raise(String name, double value) {
        totals.put(name, Math.max(totals.getDouble(name, 0.0), value));
    }

    /** Adds a second check of the records of all drills. */
    void addRecheck(JsonObject figures) {
        for (String name : List.of("lost", "duplicated")) {
            totals.put(name, Math.max(totals.getLong(name, 0L), figures.getLong(name)));
        }
    }

    /** The names of the totals that miss their goal. */
    List<String> missed() {
        List<String> missed = new ArrayList<>();
        GOALS.stream()
                .filter(goal -> totals.getDouble(goal.getKey(), 0.0) > goal.getValue())
                .forEach(goal -> missed.add(goal.getKey()));
        MUST_HOLD.stream().filter(name -> !totals.getBoolean(name, true)).forEach(missed::add);
        if (totals.getLong("control_lost", 1L) == 0) {
            missed.add("control_lost");
        }
        return missed;
    }

    /** The totals as a table. */
    String text() {
        List<String> missed = missed();
        return totals.stream()
                .map(total -> String.format(
                        Locale.ROOT,
                        "%-24s %10s%s",
                        total.getKey(),
                        total.getValue(),
                        missed.contains(total.getKey()) ? "  goal missed" : ""))
                .collect(Collectors.joining("\n"));
    }

    JsonObject json() {
        return totals.copy().put("missed", new JsonArray(missed())).put("drills", drills);
    }
}
