package datapunk.lake.app.cli.sources;

import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Describes sources in a terminal. */
final class SourceText {
    private static final Set<String> NEED_ATTENTION = Set.of("stopped", "due");

    private SourceText() {}

    static List<String> describeAll(JsonObject response) {
        List<JsonObject> sources =
                EditClient.objects(response.getJsonArray("sources")).toList();
        if (sources.isEmpty()) {
            return List.of("There are no sources yet. Add one with: " + CommandName.with("import FILE"));
        }
        long old = sources.stream()
                .filter(source -> NEED_ATTENTION.contains(source.getString("state")))
                .count();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Source", "ID", "First", "Last", "Gaps", "State"));
        for (JsonObject source : sources) {
            JsonObject coverage = source.getJsonObject("coverage");
            rows.add(List.of(
                    TextFormat.printable(source.getString("name")),
                    TextFormat.printable(source.getString("id")),
                    Objects.requireNonNullElse(coverage.getString("first"), "-"),
                    Objects.requireNonNullElse(coverage.getString("last"), "-"),
                    TextFormat.number(coverage.getJsonArray("gaps").size()),
                    nameState(source)));
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                old == 0
                        ? "No source needs new data."
                        : old + " of " + TextFormat.number(sources.size(), "source") + (old == 1 ? " needs" : " need")
                                + " new data.");
        lines.addAll(TextFormat.table(rows));
        lines.add("For the gaps of a source, run: " + CommandName.with("sources show ID"));
        return Collections.unmodifiableList(lines);
    }

    static List<String> describe(JsonObject source) {
        JsonObject coverage = source.getJsonObject("coverage");
        List<String> lines = new ArrayList<>();
        lines.add(TextFormat.printable(source.getString("name")) + ": " + nameState(source));
        lines.add(
                coverage.getString("last") == null
                        ? "Its records have no dates."
                        : "It has records on " + TextFormat.number(coverage.getLong("days"), "day") + ", from "
                                + coverage.getString("first") + " to " + coverage.getString("last") + ".");
        if (source.getString("refreshed") != null) {
            String verb = source.getString("supply").equals("connection") ? "synced" : "imported";
            lines.add("It was last " + verb + " on " + source.getString("refreshed") + ".");
        }
        if (source.getLong("interval") > 0 && !source.getString("state").equals("ended")) {
            lines.add("New data is expected within " + TextFormat.number(source.getLong("interval"), "day") + ".");
        }
        if (source.getString("due") != null) {
            lines.add("The next export is due on " + source.getString("due") + ".");
        }
        return lines;
    }

    static List<String> describeWithGaps(JsonObject source) {
        List<List<String>> gaps = EditClient.objects(
                        source.getJsonObject("coverage").getJsonArray("gaps"))
                .map(SourceText::describeGap)
                .toList();
        List<String> lines = new ArrayList<>(describe(source));
        lines.add(gaps.isEmpty() ? "It has no gaps." : "It has " + TextFormat.number(gaps.size(), "gap") + ":");
        lines.addAll(TextFormat.table(gaps));
        return lines;
    }

    private static List<String> describeGap(JsonObject gap) {
        LocalDate first = LocalDate.parse(gap.getString("first"));
        LocalDate last = LocalDate.parse(gap.getString("last"));
        return List.of(first + " to " + last, TextFormat.number(ChronoUnit.DAYS.between(first, last) + 1, "day"));
    }

    private static String nameState(JsonObject source) {
        String state = source.getString("state");
        return switch (state) {
            case "current" -> "up to date";
            case "due" -> "export due";
            default -> state;
        };
    }
}
