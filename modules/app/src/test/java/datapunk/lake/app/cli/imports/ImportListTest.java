package datapunk.lake.app.cli.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImportListTest {
    private static JsonObject one(String id) {
        return new JsonObject()
                .put("id", id)
                .put("started", "2026-06-20T10:00:00Z")
                .put("status", "done")
                .put("read", 4)
                .put("stored", 4)
                .put("duplicate", 0)
                .put("superseded", 0)
                .put("rejected", 0)
                .put("originals", new JsonObject().put("bytes", 0));
    }

    private static JsonObject archive(List<Integer> parts, List<Integer> missing, String... imports) {
        return new JsonObject()
                .put("name", "takeout-20260619T050700Z")
                .put("parts", new JsonArray(parts))
                .put("missing", new JsonArray(missing))
                .put("imports", new JsonArray(List.of(imports)));
    }

    private static List<String> beginnings(JsonArray archives) {
        var imports =
                new JsonArray().add(one("cccccccc-1")).add(one("bbbbbbbb-1")).add(one("aaaaaaaa-1"));
        return ImportList.lines(new JsonObject().put("imports", imports).put("archives", archives)).stream()
                .map(line -> line.contains("  2026-") ? line.substring(0, line.indexOf("  2026-")) : line)
                .toList();
    }

    @Test
    void partsOfOneArchiveStandTogetherAndMissingOnesAreNamed() {
        assertEquals(
                List.of(
                        "takeout-20260619T050700Z, parts 1, 3 to 4",
                        "  Part 2 is missing. Download it from the same Google Takeout page.",
                        "  cccccccc",
                        "  aaaaaaaa",
                        "bbbbbbbb"),
                beginnings(new JsonArray().add(archive(List.of(1, 3, 4), List.of(2), "aaaaaaaa-1", "cccccccc-1"))));
    }

    @Test
    void anImportIsNamedByItsFiles() {
        var files = new JsonArray();
        for (String path : List.of("a.zip", "a.zip!/Takeout/Records.json", "Photos/*", "ride.gpx")) {
            files.add(JsonObject.of("path", path));
        }
        String line = ImportList.lines(
                        JsonObject.of("imports", JsonArray.of(one("aaaaaaaa-1").put("files", files))))
                .getFirst();
        assertEquals("a.zip and 2 more", line.split(" {2,}", -1)[3]);
    }

    @Test
    void withoutAGapNobodyKnowsWhetherMoreFollow() {
        assertEquals(
                "takeout-20260619T050700Z, parts 1 to 2 (check the Google Takeout page for further parts)",
                beginnings(new JsonArray().add(archive(List.of(1, 2), List.of(), "cccccccc-1")))
                        .getFirst());
    }
}
