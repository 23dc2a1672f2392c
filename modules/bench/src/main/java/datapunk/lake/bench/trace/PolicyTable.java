package datapunk.lake.bench.trace;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Results of all policies on all traces.
 *
 * @param rows one for each policy on each trace and size that was replayed
 * @param leftOut names of traces that were not available
 */
public record PolicyTable(List<PolicyRow> rows, List<String> leftOut) {
    public PolicyTable {
        rows = List.copyOf(rows);
        leftOut = List.copyOf(leftOut);
    }

    /** The highest {@link PolicyRow#excess}, percentage points; 0 if all policies are within their tolerance. */
    public double excess() {
        return rows.stream().mapToDouble(PolicyRow::excess).max().orElse(0);
    }

    /** The result in one sentence. */
    public String verdict() {
        String replayed =
                rows.stream().map(row -> row.trace() + row.entries()).distinct().count() + " rows of traces";
        String missing = leftOut.isEmpty()
                ? ""
                : "; skipped because the simulator jar is missing: " + String.join(", ", leftOut);
        return rows.stream()
                .filter(row -> row.excess() > 0)
                .max(Comparator.comparingDouble(PolicyRow::excess))
                .map(row -> String.format(
                        Locale.ROOT,
                        "%s on %s @ %d hits %.2f%% instead of the expected %.2f, %.2f points outside its tolerance%s",
                        row.policy(),
                        row.trace(),
                        row.entries(),
                        row.percent(),
                        row.expectedPercent(),
                        row.excess(),
                        missing))
                .orElse("every policy has the expected hit ratio on " + replayed + missing);
    }

    /** The table in Markdown: per cent hit, and behind it what was expected where that differs by 0.005 or more. */
    public String markdown() {
        Map<String, StringBuilder> lines = new LinkedHashMap<>();
        var policies = rows.stream().map(PolicyRow::policy).distinct().toList();
        for (PolicyRow row : rows) {
            lines.computeIfAbsent(row.trace() + " @ " + row.entries(), name -> new StringBuilder("| " + name + " |"))
                    .append(cell(row));
        }
        var table = new StringBuilder("| trace @ entries | " + String.join(" | ", policies) + " |\n");
        table.append("|---|").append("---|".repeat(policies.size())).append('\n');
        lines.values().forEach(line -> table.append(line).append('\n'));
        return table.toString();
    }

    private static String cell(PolicyRow row) {
        boolean same = Math.abs(row.percent() - row.expectedPercent()) < 0.005;
        return same
                ? String.format(Locale.ROOT, " %.2f |", row.percent())
                : String.format(Locale.ROOT, " %.2f (%.2f) |", row.percent(), row.expectedPercent());
    }
}
