package datapunk.lake.app.cli.imports;

import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The list of all imports, one line each. Imports that brought parts of one archive stand together beneath its name. */
final class ImportList {
    private static final DateTimeFormatter STARTED =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneId.systemDefault());

    private static final int NAME_WIDTH = 40;

    private ImportList() {}

    /** The lines of the imports that no connection fetched. @param found all imports as the API answers them */
    static List<String> lines(JsonObject found) {
        List<JsonObject> archives = objects(found.getJsonArray("archives", new JsonArray()));
        Map<String, List<String>> groups = new LinkedHashMap<>();
        for (JsonObject one : objects(found.getJsonArray("imports"))) {
            if (one.containsKey("connection")) {
                continue;
            }
            Optional<JsonObject> archive = archives.stream()
                    .filter(a -> a.getJsonArray("imports").contains(one.getString("id")))
                    .findFirst();
            groups.computeIfAbsent(
                            archive.map(a -> a.getString("name")).orElse(one.getString("id")),
                            _ -> new ArrayList<>(
                                    archive.map(ImportList::heading).orElse(List.of())))
                    .add((archive.isPresent() ? "  " : "") + line(one));
        }
        return groups.values().stream().flatMap(List::stream).toList();
    }

    /** Lists the first imports of a connection beneath its name. */
    static List<String> describeSyncs(JsonObject connection, JsonArray imports, int offset, int limit) {
        String id = connection.getString("id");
        long total = connection.getLong("imports");
        List<String> lines = objects(imports).stream()
                .filter(one -> id.equals(one.getString("connection")))
                .limit(limit)
                .map(one -> "  " + line(one))
                .collect(Collectors.toCollection(ArrayList::new));
        if (lines.isEmpty()) {
            return lines;
        }
        if (lines.size() == limit) {
            lines.add("  For older ones:  "
                    + CommandName.with("imports --connection " + ImportIds.abbreviated(id) + " --offset "
                            + (offset + lines.size())));
        }
        lines.addFirst("Connection " + connection.getString("name") + ", " + TextFormat.number(total, "import"));
        return lines;
    }

    private static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }

    private static List<String> heading(JsonObject archive) {
        List<Integer> missing = numbers(archive, "missing");
        List<Integer> parts = numbers(archive, "parts");
        String head = archive.getString("name") + ", " + parts(parts);
        if (missing.isEmpty()) {
            return List.of(head + " (check the Google Takeout page for further parts)");
        }
        boolean isOne = missing.size() == 1;
        return List.of(
                head,
                "  " + capital(parts(missing)) + (isOne ? " is" : " are") + " missing. Download "
                        + (isOne ? "it" : "them") + " from the same Google Takeout page.");
    }

    private static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private static List<String> texts(JsonArray array) {
        return array.stream().map(String::valueOf).toList();
    }

    private static List<Integer> numbers(JsonObject archive, String name) {
        return archive.getJsonArray(name).stream().map(Integer.class::cast).toList();
    }

    /** Such as "part 2" or "parts 1 to 3, 7". @param numbers in their order */
    static String parts(List<Integer> numbers) {
        var ranges = new ArrayList<String>();
        for (int i = 0; i < numbers.size(); i++) {
            int first = i;
            while (i + 1 < numbers.size() && numbers.get(i + 1) == numbers.get(i) + 1) {
                i++;
            }
            ranges.add(numbers.get(first) + (i > first ? " to " + numbers.get(i) : ""));
        }
        return (numbers.size() == 1 ? "part " : "parts ") + String.join(", ", ranges);
    }

    /** The first file or folder that was imported, and how many more there are. */
    private static String names(JsonObject one) {
        List<String> names = objects(one.getJsonArray("files", new JsonArray())).stream()
                .map(file -> file.getString("path").split("!?/", 2)[0])
                .distinct()
                .toList();
        return names.isEmpty()
                ? ""
                : "  " + TextFormat.line(names.getFirst(), NAME_WIDTH)
                        + (names.size() > 1 ? " and " + TextFormat.number(names.size() - 1) + " more" : "");
    }

    private static String line(JsonObject one) {
        String started = STARTED.format(Instant.parse(one.getString("started")));
        String parts = Stream.of("stored", "duplicate", "superseded", "rejected")
                .filter(name -> one.getLong(name) > 0)
                .map(name -> TextFormat.number(one.getLong(name)) + " " + name)
                .collect(Collectors.joining(" + "));
        long kept = one.getJsonObject("originals").getLong("bytes");
        return ImportIds.abbreviated(one.getString("id")) + "  " + started + "  "
                + String.format(Locale.ROOT, "%-9s", one.getString("status"))
                + names(one)
                + "  " + TextFormat.number(one.getLong("read")) + " read" + (parts.isEmpty() ? "" : " = " + parts)
                + (one.getJsonArray("without", new JsonArray()).isEmpty()
                        ? ""
                        : "  (without " + String.join(", ", texts(one.getJsonArray("without"))) + ")")
                + (Boolean.TRUE.equals(one.getBoolean("sample")) ? "  (sample)" : "")
                + (kept > 0 ? "  (original kept, " + TextFormat.bytes(kept) + ")" : "");
    }
}
