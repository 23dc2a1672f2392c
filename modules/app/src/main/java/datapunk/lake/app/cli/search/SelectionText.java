package datapunk.lake.app.cli.search;

import datapunk.lake.app.output.AffectedFileText;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The replies about selections as lines of text. */
final class SelectionText {
    /** What the counts of {@code includes} and {@code stays} mean, in the order in which they are printed. */
    private static final List<Map.Entry<String, String>> INCLUDES = List.of(
            Map.entry("partial", "with only some of the words, or a similar spelling"),
            Map.entry("meaning", "similar in meaning"),
            Map.entry("shared", "with other people too (to leave them out, add --keep-shared)"),
            Map.entry("notices", "notices of chats that would have nothing else left"),
            Map.entry("mentions", "that only mention the name"),
            Map.entry("firstName", "that only mention the first name"),
            Map.entry("attachments", "attachments, which go with their messages and notes"),
            Map.entry("emailFiles", "files inside the emails, which cannot stay without them"),
            Map.entry("bookings", "bookings and orders, which go with their emails"),
            Map.entry("copies", "identical documents, and records of the same event from other sources"),
            Map.entry("hidden", "already hidden"));

    private static final List<Map.Entry<String, String>> STAYS = List.of(
            Map.entry("partial", "results with only some of the words, or a similar spelling (add --partial)"),
            Map.entry("meaning", "results that are only similar in meaning (add each with --add ID)"),
            Map.entry("derived", "places, trips and notes of the timeline, which only edits change"),
            Map.entry("shared", "records with other people too"),
            Map.entry("messages", "other messages in the same conversations"),
            Map.entry("mentions", "other records that mention the name (add --mentions)"),
            Map.entry("firstName", "other records that mention only the first name (add --first-name)"),
            Map.entry("attachments", "attachments that other items use or that may come from elsewhere"));

    private SelectionText() {}

    static List<String> list(JsonObject reply) {
        List<String> lines = reply.getJsonArray("selections").stream()
                .map(JsonObject.class::cast)
                .map(selection -> selection.getString("id") + "  "
                        + selection.getString("updated").substring(0, 10) + "  " + describeProgress(selection)
                        + (selection.containsKey("name")
                                ? "  " + TextFormat.printable(selection.getString("name"))
                                : ""))
                .toList();
        return lines.isEmpty()
                ? List.of("No selection has had an action. To make one: " + CommandName.with("select --help"))
                : lines;
    }

    /** Describes a selection, and says what can be done with it. */
    static List<String> describe(JsonObject selection) {
        List<String> lines = preview(selection);
        String id = selection.getString("id");
        if (selection.getString("action") != null) {
            lines.add(describeProgress(selection));
        } else if (selection.getInteger("total") > 0 && !selection.getBoolean("indexing")) {
            lines.add("Nothing has changed yet. Continue with one of:");
            Stream.of("select hide ", "select delete ", "export --selection ")
                    .forEach(command -> lines.add("  " + CommandName.with(command + id)));
        }
        return lines;
    }

    static List<String> previewDeletion(JsonObject selection, String originals, boolean attachments) {
        List<String> lines = preview(selection);
        int links = selection.getJsonObject("includes").getInteger("links", 0);
        if (links > 0) {
            lines.add("Also deleted: " + TextFormat.number(links, "link") + " that you made to this person.");
        }
        if (selection.getJsonObject("includes").containsKey("attachments") && !attachments) {
            lines.add("The attachments stay, because of --no-attachments.");
        }
        lines.addAll(describeFiles(selection, originals, false));
        return lines;
    }

    /** Says what an action has done. */
    static List<String> report(JsonObject selection) {
        List<String> lines = new ArrayList<>(List.of(describeProgress(selection)));
        if (selection.getInteger("missing") > 0) {
            lines.add("No longer in the lake: " + TextFormat.number(selection.getInteger("missing"), "item") + ".");
        }
        if (selection.getInteger("hidden") > 0) {
            lines.add("To undo: " + CommandName.with("select restore " + selection.getString("id")));
        }
        return lines;
    }

    static String describeProgress(JsonObject selection) {
        String all = TextFormat.number(selection.getInteger("total"), "item");
        String part = TextFormat.number(selection.getInteger("done")) + " of " + all;
        String verb = switch (Objects.requireNonNullElse(selection.getString("action"), "")) {
            case "hide" -> "Hidden";
            case "delete" -> "Deleted";
            case "restore" -> "Restored";
            default -> "Selected";
        };
        return switch (selection.getString("status")) {
            case "running" -> verb + " so far: " + part + ".";
            case "stopped" -> "Stopped. " + verb + ": " + part + ".";
            case "failed" -> selection.getString("error") + " " + verb + ": " + part + ".";
            default -> verb + ": " + all + ".";
        };
    }

    private static List<String> preview(JsonObject selection) {
        List<String> lines = new ArrayList<>();
        lines.add("Selected: " + TextFormat.number(selection.getInteger("total"), "item") + ".");
        JsonObject kinds = selection.getJsonObject("kinds");
        addCounts(
                lines,
                "",
                kinds,
                kinds.fieldNames().stream()
                        .sorted()
                        .map(kind -> Map.entry(kind, kind))
                        .toList());
        addCounts(lines, "Among them:", selection.getJsonObject("includes"), INCLUDES);
        addCounts(lines, "Not selected:", selection.getJsonObject("stays"), STAYS);
        lines.addAll(describeAliases(selection));
        if (selection.getBoolean("indexing")) {
            lines.add(
                    "Indexing was not finished, so items may be missing. Select them again before you hide, delete or export"
                            + " them. See: " + CommandName.with("search --status"));
        }
        return lines;
    }

    private static List<String> describeAliases(JsonObject selection) {
        return selection.getJsonObject("offers", JsonObject.of()).getJsonArray("aliases", JsonArray.of()).stream()
                .map(JsonObject.class::cast)
                .filter(alias -> !alias.getBoolean("included"))
                .map(alias -> TextFormat.printable("May be the same person: " + alias.getString("name") + ", with "
                        + TextFormat.number(alias.getInteger("items"), "more item") + " (add --alias \""
                        + alias.getString("id") + "\")"))
                .toList();
    }

    private static void addCounts(
            List<String> lines, String heading, JsonObject counts, List<Map.Entry<String, String>> meanings) {
        List<String> rows = meanings.stream()
                .filter(meaning -> counts.containsKey(meaning.getKey()))
                .map(meaning ->
                        String.format(Locale.ROOT, "%,9d  %s", counts.getInteger(meaning.getKey()), meaning.getValue()))
                .toList();
        if (!rows.isEmpty() && !heading.isEmpty()) {
            lines.add(heading);
        }
        lines.addAll(rows);
    }

    /** The list has what happens to each file by default, so another choice is applied here. */
    static List<String> describeFiles(JsonObject selection, String originals, boolean done) {
        List<String> lines = new ArrayList<>();
        for (Object listed : selection.getJsonArray("files", JsonArray.of())) {
            JsonObject file = ((JsonObject) listed).copy();
            boolean isFolder = file.getString("name").contains("/*");
            if (!file.getString("action").equals("external") && originals.equals("keep")) {
                file.put("action", "keep");
            } else if (file.getString("action").equals("rewrite") && originals.equals("drop") && !isFolder) {
                file.put("action", "remove");
            }
            lines.addAll(AffectedFileText.describe(file, done));
        }
        return lines;
    }
}
