package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Ledger.FileLine;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports files into a real PostgreSQL, with nothing replaced. */
@Tag("integrity")
class ImportIT {
    private static final int LOCATIONS = 12_000;
    /** So many that the import does not end before somebody can pause it. */
    private static final int PAUSED_LOCATIONS = 40_000;

    private record Undisturbed(Path file, Ledger ledger, List<String> hashes) {}

    private static Undisturbed undisturbedImport;

    @TempDir
    private static Path sharedFolder;

    @TempDir
    private Path folder;

    private final TestDatabase database = RealLake.newDatabase();

    /** The Records.json of a made-up person. In every thousand records one has no time and another the time 0. */
    private static String records(long seed, int locations) {
        var random = new Random(seed);
        var json = new StringBuilder("{\"locations\":[");
        long time = TestRecords.START;
        double lon = 13.4;
        double lat = 52.5;
        for (int i = 0; i < locations; i++) {
            time += random.nextInt(1, 90_000);
            lon += random.nextGaussian() * 0.001;
            lat += random.nextGaussian() * 0.001;
            json.append(i == 0 ? "" : ",")
                    .append(String.format(
                            Locale.ROOT,
                            "{\"latitudeE7\":%d,\"longitudeE7\":%d,\"accuracy\":%d,\"source\":\"WIFI\",\"deviceTag\":%d",
                            Math.round(lat * 1e7),
                            Math.round(lon * 1e7),
                            random.nextInt(3, 60),
                            random.nextInt(10) == 0 ? 7 : -577382));
            if (i % 5 == 0) {
                json.append(",\"activity\":[{\"timestampMs\":\"").append(time - 500);
                json.append("\",\"activity\":[{\"type\":\"STILL\",\"confidence\":80}]}]");
            }
            if (i % 1000 != 999) {
                json.append(",\"timestampMs\":\"")
                        .append(i % 1000 == 500 ? 0 : time)
                        .append('"');
            }
            json.append('}');
        }
        return json.append("]}").toString();
    }

    private Path takeout(String name, long seed, int locations) throws IOException {
        Path file = folder.resolve(name);
        try (OutputStream out = Files.newOutputStream(file);
                var zip = new ZipOutputStream(out)) {
            zip.putNextEntry(new ZipEntry("Takeout/Location History/Records.json"));
            zip.write(records(seed, locations).getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("Takeout/archive_browser.html"));
            zip.write("<!DOCTYPE html><html>archive".getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    /** Imports the file of the tests that disturb an import, once for all of them. */
    private Undisturbed importUndisturbed() throws Exception {
        if (undisturbedImport == null) {
            TestDatabase other = RealLake.newDatabase();
            try (var lake = new RealLake(other)) {
                Path file = Files.move(takeout("one.zip", 4, LOCATIONS), sharedFolder.resolve("one.zip"));
                undisturbedImport = new Undisturbed(file, lake.load(file), RealLake.tableHashes(other));
            }
        }
        return undisturbedImport;
    }

    private static FileLine recordsLine(Ledger ledger) {
        return ledger.files().stream()
                .filter(l -> l.path().endsWith("Records.json"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void everyRecordOfATakeoutIsInTheLakeOrInQuarantine() throws Exception {
        try (var lake = new RealLake(database)) {
            Ledger ledger = lake.load(takeout("one.zip", 1, LOCATIONS));

            FileLine line = recordsLine(ledger);
            assertEquals(new Counts(LOCATIONS, LOCATIONS - 24, 0, 0, 24), line.counts());
            assertEquals(Map.of("time-missing", 12L, "time-epoch-zero", 12L), line.rejects());
            assertEquals((long) LOCATIONS, line.elements().get("locations"));
            assertEquals(LOCATIONS - 24L, line.observations().get("fix"));
            assertEquals(String.valueOf(LOCATIONS - 24), database.queryText("select count(*) from fix"));
            assertEquals("0", database.queryText("select count(*) from pending"));
            assertEquals("-577382,7", database.queryText("select string_agg(label, ',' order by label) from device"));
            assertTrue(ledger.files().stream().allMatch(l -> l.status() == Status.DONE));
        }
    }

    @Test
    void importingAFileTwiceChangesNothing() throws Exception {
        try (var lake = new RealLake(database)) {
            Path file = takeout("one.zip", 2, 3000);
            lake.load(file);
            List<String> once = RealLake.tableHashes(database);

            FileLine again = recordsLine(lake.load(Files.copy(file, folder.resolve("other-name.zip"))));

            assertEquals(once, RealLake.tableHashes(database));
            assertEquals(0, again.counts().stored());
            assertEquals(3000 - 6, again.counts().duplicate());
        }
    }

    @Test
    void theSameRecordsInAnotherFileAreDuplicates() throws Exception {
        try (var lake = new RealLake(database)) {
            lake.load(takeout("one.zip", 3, 3000));
            Path plain = folder.resolve("Records.json");
            Files.writeString(plain, records(3, 4000));

            Counts counts = recordsLine(lake.load(plain)).counts();

            assertEquals(new Counts(4000, 998, 2994, 0, 8), counts);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anImportThatIsKilledAndResumedEqualsAnUndisturbedOne(long seed) throws Exception {
        Undisturbed undisturbed = importUndisturbed();
        Ledger expected = undisturbed.ledger();

        Ledger resumed = killedAndResumed(undisturbed.file(), new Random(seed));

        assertEquals(undisturbed.hashes(), RealLake.tableHashes(database));
        assertEquals(Status.DONE, resumed.status());
        for (int i = 0; i < expected.files().size(); i++) {
            assertEquals(expected.files().get(i), resumed.files().get(i));
        }
    }

    @Test
    void anImportEndsAndLosesNothingWhileSomebodyAsksAllTheTime() throws Exception {
        Undisturbed undisturbed = importUndisturbed();
        Path file = undisturbed.file();
        try (var lake = new RealLake(database)) {
            lake.startImport(file);
            var world = new Question.Tile(RealLake.OWNER, 0, 0, 0, Period.ALWAYS);
            while (lake.finished.isEmpty()) {
                lake.ask(StoreApi.ANSWER, world);
            }
            assertEquals(Status.DONE, lake.awaitEnd().status());
        }

        assertEquals(undisturbed.hashes(), RealLake.tableHashes(database));
    }

    @Test
    void aPausedImportRestsAlsoAfterARestartAndGoesOnWhereItStopped() throws Exception {
        Path file = takeout("one.zip", 4, PAUSED_LOCATIONS);
        TestDatabase undisturbed = RealLake.newDatabase();
        try (var lake = new RealLake(undisturbed)) {
            lake.load(file);
        }
        UUID id;
        try (var lake = new RealLake(database)) {
            id = pausedAfterACommit(lake, file);
        }
        try (var lake = new RealLake(database)) {
            awaitQuery("select count(*) from pending", "0");
            assertEquals(Status.PAUSED, status(lake, id), "the map is up to date, and the import still rests");
            var committed = new Semaphore(0);
            lake.bus.subscribe(StoreApi.CHANGED, _ -> committed.release());
            resume(lake, id);
            pauseAfterACommit(lake, id, committed);
            resume(lake, id);
            assertEquals(Status.DONE, lake.awaitEnd().status());
        }
        assertEquals(RealLake.tableHashes(undisturbed), RealLake.tableHashes(database));
    }

    @Test
    void aPausedImportCanBeCancelled() throws Exception {
        try (var lake = new RealLake(database)) {
            UUID id = pausedAfterACommit(lake, takeout("one.zip", 4, PAUSED_LOCATIONS));

            lake.ask(IngestApi.CANCEL, new IngestApi.CancelImport(RealLake.OWNER, id));

            assertEquals(Status.CANCELLED, lake.awaitEnd().status());
            lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, id));
            assertEquals("0", database.queryText("select count(*) from fix"));
        }
    }

    private static UUID pausedAfterACommit(RealLake lake, Path file) throws Exception {
        var committed = new Semaphore(0);
        lake.bus.subscribe(StoreApi.CHANGED, _ -> committed.release());
        UUID id = lake.startImport(file);
        pauseAfterACommit(lake, id, committed);
        return id;
    }

    private static void pauseAfterACommit(RealLake lake, UUID id, Semaphore committed) throws Exception {
        assertTrue(committed.tryAcquire(RealLake.GUARD_SECONDS, TimeUnit.SECONDS), "nothing was committed");
        lake.ask(IngestApi.PAUSE, new IngestApi.PauseImport(RealLake.OWNER, id));
    }

    private static void resume(RealLake lake, UUID id) throws Exception {
        lake.ask(IngestApi.RESUME, new IngestApi.ResumeImport(RealLake.OWNER, id));
    }

    private static Status status(RealLake lake, UUID id) throws Exception {
        return lake.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(RealLake.OWNER, id))
                .status();
    }

    private Ledger killedAndResumed(Path file, Random random) throws Exception {
        UUID id = null;
        for (int kills = 0; kills < 2; kills++) {
            var lake = new RealLake(database);
            var steps = new Semaphore(0);
            lake.bus.subscribe(StoreApi.CHANGED, _ -> steps.release());
            lake.bus.subscribe(IngestApi.FINISHED, _ -> steps.release(2));
            id = id == null ? lake.startImport(file) : id;
            int commits = 1 + random.nextInt(2);
            assertTrue(steps.tryAcquire(commits, RealLake.GUARD_SECONDS, TimeUnit.SECONDS), "nothing was committed");
            lake.kill();
        }
        try (var lake = new RealLake(database)) {
            UUID import1 = id;
            Ledger ledger = lake.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(RealLake.OWNER, import1));
            return ledger.status() == Status.DONE ? ledger : lake.awaitEnd();
        }
    }

    @Test
    void twoImportsOfTheSameDaysAtTheSameTimeGiveOneLake() throws Exception {
        Path one = takeout("one.zip", 5, 6000);
        Path two = takeout("two.zip", 5, 7000);
        TestDatabase undisturbed = RealLake.newDatabase();
        try (var lake = new RealLake(undisturbed)) {
            lake.load(one);
            lake.load(two);
        }
        try (var lake = new RealLake(database)) {
            lake.startImport(two);
            lake.startImport(one);
            assertEquals(Status.DONE, lake.awaitEnd().status());
            assertEquals(Status.DONE, lake.awaitEnd().status());
        }

        assertEquals(RealLake.tableHashes(undisturbed), RealLake.tableHashes(database));
    }

    @Test
    void undoingAnImportRestoresTheLakeBeforeIt() throws Exception {
        try (var lake = new RealLake(database)) {
            lake.load(takeout("other.zip", 7, 2000));
            List<String> before = RealLake.tableHashes(database);
            Path file = takeout("one.zip", 6, 3000);
            UUID id = lake.load(file).id();
            assertNotEquals(before, RealLake.tableHashes(database));

            lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, id));

            assertEquals(before, RealLake.tableHashes(database));
            assertEquals(3000 - 6, recordsLine(lake.load(file)).counts().stored());
        }
    }

    @Test
    void whatAnUndoLeftOutOfTheIndexWhenItsProcessDiedIsUpdatedByTheNextStart() throws Exception {
        var dying = new RealLake(database);
        UUID id = dying.load(takeout("one.zip", 8, 3000)).id();
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            int index = "map".hashCode() & ~7 | 2; // the lock of the consumer "map"
            statement.execute("select pg_advisory_lock(1, " + index + ")");
            dying.bus.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, id));
            awaitQuery("select status from import", "undone");
            dying.kill();
            statement.execute("select pg_terminate_backend(pid) from pg_stat_activity"
                    + " where datname = current_database() and pid <> pg_backend_pid()");
            statement.execute("select pg_advisory_unlock(1, " + index + ")");
        }
        assertNotEquals("0", database.queryText("select count(*) from cell_month"));
        try (var next = new RealLake(database)) {
            awaitQuery("select count(*) from pending", "0");
            awaitQuery("select count(*) from cell_month", "0");
            assertEquals(0, next.finished.size());
        }
    }

    private void awaitQuery(String query, String expected) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(RealLake.GUARD_SECONDS);
        while (!database.queryText(query).equals(expected)) {
            assertTrue(System.nanoTime() < end, query);
            LockSupport.parkNanos(20_000_000);
        }
    }

    @Test
    void aFolderOfNotesIsOneLineAndTheirWebPagesAreOnlyCounted() throws Exception {
        Path file = folder.resolve("notes.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (int i = 0; i < 500; i++) {
                zip.putNextEntry(new ZipEntry("Takeout/Keep/" + i + ".json"));
                zip.write(("{\"isPinned\":false,\"textContent\":\"Note\",\"createdTimestampUsec\":"
                                + (1_600_000_000_000_000L + i) + (i == 7 ? "" : "}"))
                        .getBytes(StandardCharsets.UTF_8));
                zip.putNextEntry(new ZipEntry("Takeout/Keep/" + i + ".html"));
                zip.write("<html>Note</html>".getBytes(StandardCharsets.UTF_8));
            }
        }
        try (var lake = new RealLake(database)) {
            Ledger ledger = lake.load(file);

            assertEquals(
                    List.of("notes.zip", "notes.zip!/Takeout/Keep/*", "notes.zip!/* (document)"),
                    ledger.files().stream().map(FileLine::path).toList());
            assertEquals(500L, ledger.files().getLast().elements().get("webPagesOfJson"));
            FileLine notes = ledger.files().get(1);
            assertEquals(new Counts(500, 499, 0, 0, 1), notes.counts());
            assertEquals(Map.of("notes", 500L), notes.elements());
            assertEquals("7.json", database.queryText("select split_part(fragment, ':', 1) from quarantine"));

            assertEquals(499, lake.load(file).files().get(1).counts().duplicate());
        }
    }

    @Test
    void aFolderWithManyFilesIsOneContentForEachFormatAndIsUndoneAsAWhole() throws Exception {
        Path photos = Files.createDirectories(folder.resolve("Photos/2021"));
        for (int i = 0; i < 300; i++) {
            Files.writeString(photos.resolve(i + ".gif"), "GIF89a" + i);
            Files.writeString(photos.resolve(i + ".txt"), "Number " + i);
        }
        Files.writeString(photos.resolve("Records.json"), records(9, 100));
        try (var lake = new RealLake(database)) {
            Ledger ledger = lake.load(folder.resolve("Photos"));

            assertEquals(
                    List.of("Photos/* (photo)", "Photos/* (document)", "Photos/2021/Records.json"),
                    ledger.files().stream().map(FileLine::path).toList());
            assertEquals(
                    new Counts(300, 300, 0, 0, 0), ledger.files().getFirst().counts());
            assertEquals("300", database.queryText("select count(*) from item where body like 'Number %'"));
            assertEquals(
                    300,
                    lake.load(folder.resolve("Photos"))
                            .files()
                            .getFirst()
                            .counts()
                            .duplicate());

            Files.writeString(photos.resolve("new.gif"), "GIF89a new");
            assertEquals(
                    new Counts(301, 1, 300, 0, 0),
                    lake.load(folder.resolve("Photos")).files().getFirst().counts());
        }
    }

    @Test
    void aFileWithoutAReaderFailsWithAReason() throws Exception {
        try (var lake = new RealLake(database)) {
            Ledger ledger = lake.load(Files.writeString(folder.resolve("x.rar"), "Rar!"));

            assertEquals(Status.FAILED, ledger.status());
            assertTrue(ledger.message().orElseThrow().contains("RAR"));
            assertEquals(Status.FAILED, ledger.files().getFirst().status());
        }
    }
}
