package datapunk.lake.app.cli.index;

import static datapunk.lake.app.client.EditClient.objects;

import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Describes indexes and jobs in lines of about this width. */
record IndexText(int width) {
    private static final String ROW = "%-32s %-6s %9s %11s %5s %s";

    /** The lines for a response of {@code GET /api/indexes}. */
    List<String> list(JsonObject overview, boolean isLong) {
        var lines = new ArrayList<>(List.of(ROW.formatted("NAME", "TYPE", "SIZE", "SCANS", "BLOAT", "STATUS")));
        objects(overview.getJsonArray("indexes")).forEach(index -> {
            lines.add(row(index));
            if (isLong) {
                lines.addAll(TextFormat.wrap(index.getString("purpose"), "    ", width));
                String table = index.getString("table");
                lines.addAll(
                        table.isEmpty()
                                ? List.of()
                                : TextFormat.wrap("On " + table + " " + index.getString("definition"), "    ", width));
            }
        });
        lines.add("");
        lines.add("PostgreSQL has counted scans since "
                + LocalDate.ofInstant(overview.getInstant("statistics_since"), ZoneId.systemDefault())
                + ". Bloat is an estimate.");
        if (overview.getValue("running") != null) {
            lines.add("A job is running: " + step(overview.getJsonObject("running")));
        }
        List<JsonObject> open = actionable(overview);
        lines.addAll(findings(open));
        lines.addAll(fixes(open));
        return lines;
    }

    private static String row(JsonObject index) {
        String role = index.getString("role");
        long backlog = index.getLong("backlog");
        Long scans = index.getLong("scans");
        Double bloat = index.getDouble("bloat");
        return ROW.formatted(
                index.getString("name"),
                index.getString("type"),
                scans == null ? "-" : TextFormat.bytes(index.getLong("bytes")),
                scans == null ? "-" : TextFormat.number(scans),
                bloat == null ? "-" : percent(bloat),
                index.getString("status")
                        + (role.equals("required") ? "" : ", " + role)
                        + (backlog == 0 ? "" : ", backlog " + TextFormat.number(backlog)));
    }

    /** One line for a running job. */
    static String progress(JsonObject job) {
        JsonObject progress = job.getJsonObject("progress");
        return "  %d/%d  %s"
                .formatted(job.getInteger("done"), job.getInteger("total"), progress == null ? "" : step(progress));
    }

    private static String step(JsonObject progress) {
        String phase = progress.getString("phase");
        Double share = progress.getDouble("share");
        return progress.getString("index")
                + (phase.isEmpty() ? "" : ", " + phase)
                + (share == null ? "" : ", " + percent(share));
    }

    /** The lines for a job that has ended. */
    List<String> result(JsonObject job) {
        var lines = new ArrayList<>(List.of(summary(job)));
        objects(job.getJsonArray("changes"))
                .map(change -> "  %s: %s → %s"
                        .formatted(
                                change.getString("index"),
                                TextFormat.bytes(change.getLong("bytes_before")),
                                TextFormat.bytes(change.getLong("bytes_after"))))
                .forEach(lines::add);
        lines.addAll(findings(objects(job.getJsonArray("findings")).toList()));
        lines.addAll(statements(job.getJsonArray("statements")));
        lines.addAll(fixes(actionable(job)));
        return lines;
    }

    private static String summary(JsonObject job) {
        int done = job.getInteger("done");
        String time = TextFormat.seconds(job.getDouble("seconds"));
        String indexes = done + (done == 1 ? " index" : " indexes");
        int found = actionable(job).size();
        return switch (job.getString("state")) {
            case "cancelled" -> "Cancelled after " + done + " of " + job.getInteger("total") + " indexes.";
            case "failed" -> "Failed after " + time + ".";
            default ->
                switch (job.getString("action")) {
                    case "check" -> "Checked " + indexes + " in " + time + ": " + count(found, "problem") + ".";
                    case "advise" ->
                        "Analysed " + indexes + " in " + time + ": " + count(found, "recommendation") + ".";
                    case "rebuild" -> "Rebuilt " + indexes + " in " + time + ".";
                    case "add" -> isUnchanged(job) ? "Already added." : "Added in " + time + ".";
                    default -> isUnchanged(job) ? "Not present, so nothing was dropped." : "Dropped in " + time + ".";
                };
        };
    }

    private static boolean isUnchanged(JsonObject job) {
        return job.getJsonArray("changes").isEmpty();
    }

    private static String count(int n, String noun) {
        return n == 0 ? "no " + noun + "s" : TextFormat.number(n, noun);
    }

    /** The problems and recommendations of a job or the overview. */
    static List<JsonObject> actionable(JsonObject response) {
        return objects(response.getJsonArray("findings"))
                .filter(finding -> !finding.getString("severity").equals("note"))
                .toList();
    }

    private List<String> findings(List<JsonObject> findings) {
        List<String> lines = new ArrayList<>();
        for (JsonObject finding : findings) {
            String severity = finding.getString("severity");
            String index = finding.getString("index");
            lines.add("");
            lines.add(severity.substring(0, 1).toUpperCase(Locale.ROOT)
                    + severity.substring(1)
                    + (index.isEmpty() ? "" : ": " + index));
            lines.addAll(
                    TextFormat.wrap(finding.getString("message") + " " + finding.getString("detail"), "  ", width));
        }
        return lines;
    }

    private List<String> statements(JsonArray groups) {
        if (groups.isEmpty()) {
            return List.of();
        }
        String row = "  %12s %11s %10s  %s";
        var lines = new ArrayList<>(List.of(
                "", "Where the database spent most time:", row.formatted("TOTAL", "CALLS", "MEAN", "STATEMENTS")));
        objects(groups).forEach(group -> {
            double millis = group.getDouble("millis");
            long calls = group.getLong("calls");
            String tables =
                    group.getJsonArray("tables").stream().map(String::valueOf).collect(Collectors.joining(", "));
            lines.add(row.formatted(
                    TextFormat.seconds(millis / 1000),
                    TextFormat.number(calls),
                    String.format(Locale.ROOT, "%,.1f ms", millis / Math.max(1, calls)),
                    group.getString("command") + ": " + tables));
        });
        return Collections.unmodifiableList(lines);
    }

    /** The commands that resolve findings. */
    private static List<String> fixes(List<JsonObject> findings) {
        List<String> lines = new ArrayList<>();
        for (String action : List.of("drop", "rebuild", "add")) {
            String names = findings.stream()
                    .filter(finding -> action.equals(finding.getString("fix")))
                    .map(finding -> forShell(finding.getString("index")))
                    .distinct()
                    .collect(Collectors.joining(" "));
            if (!names.isEmpty()) {
                lines.add("  " + CommandName.with("index " + action + " " + names));
            }
        }
        if (!lines.isEmpty()) {
            lines.addAll(0, List.of("", "To resolve this, run:"));
        }
        return lines;
    }

    private static String forShell(String name) {
        return name.matches("\\w+") ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    private static String percent(double share) {
        return Math.round(share * 100) + "%";
    }
}
