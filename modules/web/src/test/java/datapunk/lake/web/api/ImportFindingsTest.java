package datapunk.lake.web.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.FileLine;
import datapunk.lake.model.ElementNames;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ImportFindingsTest {
    private static FileLine line(String path, String format, long bytes, Map<String, Long> elements) {
        return new FileLine(
                path,
                format,
                Ledger.Status.DONE,
                Ledger.Counts.ZERO,
                Map.of(),
                elements,
                Map.of(),
                false,
                Optional.empty(),
                bytes,
                Optional.empty(),
                Map.of());
    }

    private static FileLine unknown(String archive, long bytes) {
        return line(
                archive + "/* (document)",
                "document",
                bytes,
                Map.of(
                        ElementNames.UNRECOGNISED_BYTES,
                        bytes,
                        ElementNames.UNRECOGNISED_FILE + "a.json",
                        1L,
                        ElementNames.UNRECOGNISED_FILE + "b.json",
                        bytes - 1));
    }

    private static String find(FileLine... files) {
        var json = new JsonObject();
        ImportFindings.addTo(json, List.of(files));
        return json.encode().replace("\"", "");
    }

    @Test
    void eachArchiveIsJudgedByItsOwnStructuredData() {
        assertEquals(
                "{unrecognised:[{archive:app.zip,bytes:600,structuredBytes:1000,largest:[{path:b.json,bytes:599},{path:a.json,bytes:1}]}]}",
                find(
                        line("app.zip", "zip", 9000, Map.of()),
                        unknown("app.zip!", 600),
                        line("app.zip!/a.gpx", "gpx", 400, Map.of()),
                        line("app.zip!/* (photo)", "photo", 8000, Map.of()),
                        unknown("tracks", 500),
                        line("tracks/a.gpx", "gpx", 500, Map.of())));
    }

    @Test
    void thePartsOfATakeoutAreOneArchive() {
        assertEquals(
                "{}",
                find(
                        unknown("takeout-20250101T101010Z-001.zip!", 600),
                        line("takeout-20250101T101010Z-002.zip!/a.gpx", "gpx", 700, Map.of())));
    }

    @Test
    void aStrayFileAmongPhotosIsNoWarningButALargeOneIs() {
        FileLine photos = line("phone/* (photo)", "photo", 5_000_000_000L, Map.of());
        assertEquals("{}", find(photos, unknown("phone", 900_000)));
        assertTrue(find(photos, unknown("phone", 1_000_000)).contains("archive:phone"));
    }

    @Test
    void declaredCountsAreComparedWithAllFilesOfTheirFormat() {
        assertEquals(
                "{declared:[{format:dawarich,element:points,declared:9,found:7}]}",
                find(
                        line("m", "dawarich", 1, Map.of(ElementNames.DECLARED + "points", 9L)),
                        line("a", "dawarich", 1, Map.of("points", 3L)),
                        line("b", "dawarich", 1, Map.of("points", 4L)),
                        line("c", "polarsteps", 1, Map.of("points", 2L))));
    }
}
