package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.testkit.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** History databases and Fitbit files that an earlier lake kept as documents, or refused, are converted by a re-read. */
@Tag("integrity")
class DeviceRereadingIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");

    @TempDir
    private Path folder;

    @Test
    void documentsAndRefusedFilesBecomeRecords() throws Exception {
        Path zip = folder.resolve("takeout.zip");
        try (var out = new ZipOutputStream(Files.newOutputStream(zip))) {
            for (String name : List.of("browser-history.sqlite", "fitbit-json.workouts.json", "fitbit-csv.sleep.csv")) {
                out.putNextEntry(new ZipEntry("Takeout/" + name));
                Files.copy(SAMPLES.resolve(name), out);
            }
        }
        Path history = Files.copy(SAMPLES.resolve("browser-history.sqlite"), folder.resolve("History"));
        Path steps = Files.writeString(
                folder.resolve("steps-2024-02-01.json"), "[{\"dateTime\": \"02/29/24 10:00:00\", \"value\": \"5\"}]");
        TestDatabase database = RealLake.newDatabase();
        var earlier = new FormatReaders(FormatReaders.standard().all().stream()
                .filter(reader -> !reader.format().matches("browser-history|fitbit-.*"))
                .toList());
        try (var lake = new RealLake(database, earlier, Clock.systemUTC())) {
            for (Path file : List.of(zip, history, steps)) {
                lake.load(file);
            }
        }

        try (var lake = new RealLake(database, FormatReaders.standard(), Clock.systemUTC())) {
            var found = lake.ask(IngestApi.LIST_REREADABLE, new IngestApi.ListRereadable(RealLake.OWNER))
                    .imports();
            assertEquals(3, found.size());
            for (var one : found) {
                lake.ask(IngestApi.REREAD, new IngestApi.RereadImport(RealLake.OWNER, one.id(), false, Set.of()));
                lake.awaitEnd();
            }
        }

        assertEquals(
                "sleep sleep web_visit web_visit web_visit workout",
                database.queryText(
                        "select string_agg(s.kind, ' ' order by s.kind) from item i join stream s on s.id = i.stream"));
        assertEquals("1", database.queryText("select count(*) from measurement"));
    }
}
