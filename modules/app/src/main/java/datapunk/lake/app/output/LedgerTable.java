package datapunk.lake.app.output;

import datapunk.lake.formats.ReadOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A ledger as a table: one line per file with its balance, and its rejected records beneath it. Files beyond a
 * readable number are summed up in one line. Messages are in the {@link LedgerSummary}.
 */
final class LedgerTable {
    private static final List<String> COUNTS = List.of("read", "stored", "duplicate", "superseded", "rejected");
    private static final List<String> SIGNS = List.of("  ", " = ", " + ", " + ", " + ");
    private static final int ROWS = 60;
    /** With more lines, the files of a folder take only one if there is nothing to say about them. */
    private static final int READABLE = 20;

    private static final int NAMES = 3;
    private static final int MIN_NAME_WIDTH = 16;

    private final JsonObject ledger;
    private final int width;
    private final List<JsonObject> rows = new ArrayList<>();
    private final JsonObject remainder = new JsonObject();
    private final int[] columns = new int[COUNTS.size()];
    private final List<String> lines = new ArrayList<>();
    private int remainingFiles;

    private LedgerTable(JsonObject ledger, int width) {
        this.ledger = ledger;
        this.width = width;
    }

    /** The lines of the table. @param ledger as JSON from the API @param width characters per line */
    static List<String> lines(JsonObject ledger, int width) {
        var table = new LedgerTable(ledger, width);
        table.sort();
        table.measure();
        if (!table.rows.isEmpty()) {
            table.body();
        }
        return table.lines;
    }

    private void sort() {
        for (Object o : ledger.getJsonArray("files", new JsonArray())) {
            if (o instanceof JsonObject file
                    && !LedgerSummary.isSkipped(file)
                    && (isRemarkable(file) || count(file, "read") > 0)) {
                rows.add(file.copy());
            }
        }
        if (rows.size() > READABLE) {
            foldFolders();
        }
        while (rows.size() > ROWS) {
            JsonObject file = rows.removeLast();
            remainingFiles++;
            COUNTS.forEach(c -> remainder.put(c, count(remainder, c) + count(file, c)));
        }
    }

    /** Sums up the unremarkable files of each folder that has more than a few. */
    private void foldFolders() {
        Map<String, List<JsonObject>> folders = new LinkedHashMap<>();
        for (JsonObject file : rows) {
            String path = file.getString("path", "");
            int end = path.lastIndexOf('/');
            String folder = isRemarkable(file) || end < 0 ? path : path.substring(0, end);
            folders.computeIfAbsent(folder, _ -> new ArrayList<>()).add(file);
        }
        rows.clear();
        folders.forEach((folder, files) -> {
            if (files.size() <= NAMES) {
                rows.addAll(files);
                return;
            }
            JsonObject sum =
                    new JsonObject().put("path", name(folder) + " (" + TextFormat.number(files.size(), "file") + ")");
            COUNTS.forEach(c ->
                    sum.put(c, files.stream().mapToLong(f -> count(f, c)).sum()));
            rows.add(sum);
        });
    }

    private void measure() {
        for (int i = 0; i < columns.length; i++) {
            String name = COUNTS.get(i);
            columns[i] = Math.max(
                    name.length(), TextFormat.number(count(ledger, name)).length());
        }
    }

    private void body() {
        var names = new StringBuilder();
        for (int i = 0; i < columns.length; i++) {
            names.append(SIGNS.get(i)).append(right(COUNTS.get(i), columns[i]));
        }
        lines.add(names.toString());
        for (JsonObject row : rows) {
            String format = row.getString("format", "");
            row(row, row.getString("path", ""), format.isEmpty() || format.equals("unknown") ? "" : "  " + format);
        }
        if (remainingFiles > 0) {
            row(remainder, TextFormat.number(remainingFiles, "more file"), "");
        }
        if (rows.size() + remainingFiles != 1) {
            row(ledger, "total", "");
        }
    }

    private void row(JsonObject counts, String path, String format) {
        var line = new StringBuilder();
        for (int i = 0; i < columns.length; i++) {
            line.append(SIGNS.get(i)).append(right(TextFormat.number(count(counts, COUNTS.get(i))), columns[i]));
        }
        int nameWidth = Math.max(MIN_NAME_WIDTH, width - line.length() - 2);
        String full = path + format;
        lines.add(line + "  "
                + (full.length() <= nameWidth
                        ? TextFormat.line(full, nameWidth)
                        : TextFormat.line(name(path), nameWidth)));
        if (!options(counts).isEmpty()) {
            lines.add("      read with: " + options(counts));
        }
        if (count(counts, "masked") > 0) {
            lines.add("      masked: " + TextFormat.number(count(counts, "masked"), "secret"));
        }
        for (Object o : rejects(counts)) {
            if (o instanceof JsonObject reject) {
                lines.add("      rejected: " + TextFormat.number(reject.getLong("count", 0L)) + " × "
                        + reject.getString("reason"));
            }
        }
    }

    /** The name of a file, or of a folder whose files are one content, such as {@code Keep/*} or {@code DCIM/* (photo)}. */
    static String name(String path) {
        int end = path.matches("(?s).*/\\*( \\([^/]*\\))?") ? path.lastIndexOf('/') : path.length();
        return path.substring(path.lastIndexOf('/', end - 1) + 1);
    }

    private static boolean isRemarkable(JsonObject file) {
        return file.getString("message") != null || !rejects(file).isEmpty() || count(file, "masked") > 0;
    }

    /** The read options that the user chose for a file, as flags. */
    private static String options(JsonObject file) {
        JsonObject values = file.getJsonObject("options", new JsonObject());
        return Stream.of(ReadOptions.Option.values())
                .filter(option -> !values.getString(option.key(), "auto").equals("auto"))
                .map(option -> option.flag() + " " + values.getString(option.key()))
                .collect(Collectors.joining(" "));
    }

    private static JsonArray rejects(JsonObject file) {
        return file.getJsonArray("rejects", new JsonArray());
    }

    private static long count(JsonObject of, String name) {
        return of.getValue(name) instanceof Number number ? number.longValue() : 0;
    }

    private static String right(String text, int width) {
        return " ".repeat(Math.max(0, width - text.length())) + text;
    }
}
