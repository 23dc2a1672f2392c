package datapunk.lake.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.bus.store.group.FileGroupApi;
import datapunk.lake.bus.store.group.FileGroupApi.FileGroup;
import datapunk.lake.bus.store.group.FileGroupApi.WholeFile;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.ingest.job.ImportLimits;
import datapunk.lake.ingest.source.WalkFunction;
import datapunk.lake.testkit.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Small files that are committed in groups must give exactly what they give one by one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integrity")
class SmallFilesIT {
    private static final ImportLimits GROUPED = new ImportLimits(250, 4, 5000, 1_000_000, 0);
    private static final WalkFunction WALK = WalkFunction.of(FormatReaders.standard());
    private static final int TRACKS = 24;

    private Path folder;
    private List<String> expected;
    private List<String> expectedLines;

    /** Tracks that share days and points, disagree on some, and have rejects, and other things that folders hold. */
    @BeforeAll
    void importOneByOne(@TempDir Path temporary) throws Exception {
        folder = Files.createDirectory(temporary.resolve("tracks"));
        for (int i = 0; i < TRACKS; i++) {
            Files.writeString(track(i), gpx(i, 30));
        }
        Files.copy(track(3), folder.resolve("04-copy.gpx"));
        Files.writeString(folder.resolve("07-cut.gpx"), gpx(40, 30).substring(0, 1500));
        try (var out = new GZIPOutputStream(Files.newOutputStream(folder.resolve("12-long.gpx.gz")))) {
            out.write(gpx(41, 6000).getBytes(UTF_8));
        }
        try (var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("15-more.zip")))) {
            for (int i = 50; i < 53; i++) {
                zip.putNextEntry(new ZipEntry(i + ".gpx"));
                zip.write(gpx(i, 30).getBytes(UTF_8));
            }
        }
        TestDatabase database = RealLake.newDatabase();
        try (var lake = new RealLake(database, new ImportLimits(250, 4, 5000, 1_000_000, Integer.MAX_VALUE), WALK)) {
            Ledger ledger = lake.load(folder);
            Ledger.Counts counts = total(ledger);
            assertTrue(counts.duplicate() > 0 && counts.superseded() > 0 && counts.rejected() > 0, counts::toString);
            expected = RealLake.tableHashes(database);
            expectedLines = lines(ledger);
        }
    }

    @Test
    void groupsGiveTheSameRowsAndReportWithFewerTransactionsAndCanBeUndone() throws Exception {
        TestDatabase database = RealLake.newDatabase();
        try (var lake = new RealLake(database, GROUPED, WALK)) {
            Ledger ledger = lake.load(folder);
            assertEquals(expected, RealLake.tableHashes(database));
            assertEquals(expectedLines, lines(ledger));
            String transactions = database.queryText("select count(distinct xmin::text) from import_file");
            assertTrue(Integer.parseInt(transactions) < TRACKS / 2, transactions);

            lake.load(track(5));
            lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, ledger.id()));
            assertEquals(
                    "30 1", database.queryText("select (select sum(n) from block) || ' ' || count(*) from reading"));

            aRepeatedGroupIsCountedOnce(lake);
        }
    }

    private static void aRepeatedGroupIsCountedOnce(RealLake lake) throws Exception {
        UUID id = UUID.randomUUID();
        UUID content = UUID.randomUUID();
        lake.ask(StoreWriteApi.OPEN_IMPORT, new OpenImport(RealLake.OWNER, id, false, List.of(), true));
        lake.ask(IngestApi.PAUSE, new IngestApi.PauseImport(RealLake.OWNER, id));
        var open = new OpenFile(RealLake.OWNER, id, 0, content, "a.gpx", new ReaderVersion("gpx", 1, 1), 9, "");
        var end = new FileEnd(Status.DONE, false, Optional.empty(), 9, Map.of(), Map.of());
        var rejects = List.of(new RejectedRecord(0, "time-missing", "time", 0, ""));
        var chunk = new Append(
                RealLake.OWNER, id, content, Observations.NONE, rejects, 0, 1, Map.of(), Map.of(), Optional.of(end));
        var group = new FileGroup(RealLake.OWNER, id, List.of(new WholeFile(open, chunk)));
        assertEquals(1, lake.ask(FileGroupApi.COMMIT, group).counts().rejected());
        assertEquals(Ledger.Counts.ZERO, lake.ask(FileGroupApi.COMMIT, group).counts());
    }

    @Test
    @Tag("slow")
    void anImportThatIsKilledWithFilesWaitingResumes() throws Exception {
        TestDatabase database = RealLake.newDatabase();
        var reached = new CompletableFuture<Boolean>();
        var killed = new CompletableFuture<Boolean>();
        var lake = new RealLake(database, GROUPED, before(20, () -> {
            reached.complete(true);
            killed.join();
        }));
        lake.startImport(folder);
        reached.get(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        assertEquals("0", database.queryText("select count(*) from import_file where path like '%19.gpx'"));
        lake.kill();
        killed.complete(true);

        try (var restarted = new RealLake(database, GROUPED, WALK)) {
            assertEquals(expectedLines, lines(restarted.awaitEnd()));
            assertEquals(expected, RealLake.tableHashes(database));
        }
    }

    @Test
    void aFileThatAnotherImportTakesFirstOrTheDatabaseRefusesAffectsNoOtherFile() throws Exception {
        TestDatabase database = RealLake.newDatabase();
        var reached = new CompletableFuture<Boolean>();
        var overtaken = new CompletableFuture<Boolean>();
        try (var lake = new RealLake(database, GROUPED, before(2, () -> {
                    reached.complete(true);
                    overtaken.join();
                }));
                var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute("alter table import_file add check (path not like '%18.gpx' or status <> 'done')");
            lake.startImport(folder);
            reached.get(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
            lake.load(track(0));
            overtaken.complete(true);
            Ledger ledger = lake.awaitEnd();

            assertEquals(Optional.of("1 of 28 files could not be read."), ledger.message());
            assertEquals(expectedLines.size(), ledger.files().size());
            assertEquals(0, ledger.files().getFirst().counts().stored());
            assertEquals(
                    List.of("tracks/18.gpx"),
                    ledger.files().stream()
                            .filter(line -> line.status() != Status.DONE)
                            .map(Ledger.FileLine::path)
                            .toList());

            statement.execute("alter table import_file drop constraint import_file_check");
            lake.load(track(18));
            assertEquals(expected, RealLake.tableHashes(database));
        }
    }

    private Path track(int number) {
        return folder.resolve(String.format(Locale.ROOT, "%02d.gpx", number));
    }

    private WalkFunction before(int track, Runnable action) {
        return (file, name, visitor) -> {
            if (file.equals(track(track))) {
                action.run();
            }
            WALK.walk(file, name, visitor);
        };
    }

    /** Each track repeats ten points of the one before, with another altitude if its number is a multiple of three. */
    private static String gpx(int number, int points) {
        var text = new StringBuilder("<gpx version='1.1' xmlns='http://www.topografix.com/GPX/1/1'>")
                .append("<wpt lat='52' lon='13'><name>Place " + number % 5 + "</name></wpt>")
                .append("<trk><name>Track " + number + "</name><trkseg>");
        for (int i = 20 * number; i < 20 * number + points; i++) {
            text.append("<trkpt lat='52.%05d' lon='13.4'><ele>%d</ele><time>%s</time></trkpt>"
                    .formatted(i, number % 3 == 0 ? 31 : 30, Instant.ofEpochSecond(1_500_000_000L + 900L * i)));
        }
        return text + (number % 2 == 0 ? "<trkpt lat='x" + number + "' lon='1'/>" : "") + "</trkseg></trk></gpx>";
    }

    private static Ledger.Counts total(Ledger ledger) {
        return ledger.files().stream().map(Ledger.FileLine::counts).reduce(Ledger.Counts.ZERO, Ledger.Counts::plus);
    }

    private static List<String> lines(Ledger ledger) {
        return ledger.files().stream().map(Ledger.FileLine::toString).toList();
    }
}
