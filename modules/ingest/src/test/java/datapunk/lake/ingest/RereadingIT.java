package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.RereadableImport;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Ledger.FileLine;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.ingest.source.WalkFunction;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a file was once understood to say is never the last word on it. */
@Tag("integrity")
class RereadingIT {
    private static final int LINES = 600;
    private static final int VISITS = LINES / 100;

    @TempDir
    private Path folder;

    private final TestDatabase database = RealLake.newDatabase();

    private static RealLake lake(TestDatabase database, int version) throws Exception {
        return RealLake.forShortDiaries(database, version);
    }

    private Path diary(String name, long seed, int lines) throws IOException {
        return Files.writeString(folder.resolve(name), DiaryReader.diary(seed, lines));
    }

    private Path zipped(String name, String content) throws IOException {
        Path file = folder.resolve(name);
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("diary.txt"));
            zip.write(content.getBytes());
        }
        return file;
    }

    /** The hashes of a new lake of one version that has only seen these files. */
    private static List<String> fresh(int version, Path... files) throws Exception {
        TestDatabase other = RealLake.newDatabase();
        try (var lake = lake(other, version)) {
            for (Path file : files) {
                lake.load(file);
            }
        }
        return RealLake.readingHashes(other);
    }

    private static Ledger ledger(RealLake lake, UUID id) throws Exception {
        return lake.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(RealLake.OWNER, id));
    }

    private static Ledger reread(RealLake lake, UUID id, boolean acceptFewer) throws Exception {
        lake.ask(IngestApi.REREAD, new IngestApi.RereadImport(RealLake.OWNER, id, acceptFewer, Set.of()));
        return lake.awaitEnd();
    }

    private static List<RereadableImport> rereadable(RealLake lake) throws Exception {
        return lake.ask(IngestApi.LIST_REREADABLE, new IngestApi.ListRereadable(RealLake.OWNER))
                .imports();
    }

    @Test
    void aFileThatIsHandedInAgainIsReadByTheNewerReader() throws Exception {
        Path file = diary("diary.txt", 1, LINES);
        UUID old;
        try (var lake = lake(database, 1)) {
            old = lake.load(file).id();
        }
        try (var lake = lake(database, 2)) {
            Ledger again = lake.load(file);

            assertEquals(
                    new Counts(LINES, LINES, 0, 0, 0), again.files().getFirst().counts());
            assertEquals(fresh(2, file), RealLake.readingHashes(database));
            assertEquals(
                    again.id(), ledger(lake, old).files().getFirst().readAgain().orElseThrow());

            lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, again.id()));
            assertEquals(fresh(2, file), RealLake.readingHashes(database), "the first import still holds the file");
            assertEquals(again.files(), ledger(lake, old).files(), "its ledger now speaks of the newer reading");
            lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, old));
            assertEquals(fresh(2), RealLake.readingHashes(database));
        }
    }

    @Test
    void whatOtherFilesStateStaysWhenOneIsReadAgain() throws Exception {
        Path file = diary("diary.txt", 2, LINES);
        Path longer = diary("longer.txt", 2, LINES + 200);
        Path other = diary("other.txt", 3, 200);
        try (var lake = lake(database, 1)) {
            lake.load(file);
            lake.load(other);
        }
        try (var lake = lake(database, 2)) {
            Counts more = lake.load(longer).files().getFirst().counts();
            assertEquals(LINES - VISITS, more.superseded(), "another file states these fixes without a method");
            lake.load(file);
            lake.load(other);
            assertEquals(fresh(2, file, longer, other), RealLake.readingHashes(database));
        }
    }

    @Test
    void afterAnUpdateTheLakeNamesWhatCanBeReadBetterAndReadsItFromTheOriginals() throws Exception {
        Path file = diary("diary.txt", 4, LINES);
        Path zip = zipped("diary.zip", DiaryReader.diary(5, LINES));
        UUID plain;
        UUID packed;
        try (var lake = lake(database, 0)) {
            packed = lake.load(zip).id();
            assertEquals(List.of(), rereadable(lake));
        }
        try (var lake = lake(database, 1)) {
            assertEquals(
                    List.of(new RereadableImport(packed, List.of("diary.zip!/diary.txt"), List.of(), List.of(), true)),
                    rereadable(lake));
            packed = reread(lake, packed, false).id();
            plain = lake.load(file).id();
            assertEquals(List.of(), rereadable(lake));
        }
        try (var lake = lake(database, 2)) {
            assertEquals(2, rereadable(lake).size());
            Ledger first = reread(lake, packed, false);
            Ledger second = reread(lake, plain, false);

            assertEquals(Status.REPLACED, ledger(lake, packed).status());
            assertEquals(List.of(), rereadable(lake));
            assertEquals(fresh(2, file, zip), RealLake.readingHashes(database));
            for (Ledger one : List.of(first, second)) {
                lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, one.id()));
            }
            assertEquals("0", database.queryText("select count(*) from reading"));
            assertEquals(fresh(2), RealLake.readingHashes(database));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatWasKeptAsADocumentIsReadOnceItHasAReader(boolean amongOthers) throws Exception {
        Path file = folder.resolve("all.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("diary.txt"));
            zip.write(DiaryReader.diary(11, LINES).getBytes());
            if (amongOthers) {
                zip.putNextEntry(new ZipEntry("letter.txt"));
                zip.write("Dear Ada".getBytes());
            }
        }
        UUID id;
        try (var lake = new RealLake(database, DiaryReader.readersOfEverything(0), Clock.systemUTC())) {
            id = lake.load(file).id();
            assertEquals(amongOthers ? "2" : "1", database.queryText("select count(*) from item"));
            assertEquals(List.of(), rereadable(lake));
        }
        try (var lake = new RealLake(database, DiaryReader.readersOfEverything(2), Clock.systemUTC())) {
            assertEquals(
                    List.of(new RereadableImport(id, List.of("all.zip!/* (document)"), List.of(), List.of(), true)),
                    rereadable(lake));
            reread(lake, id, false);

            assertEquals(Status.REPLACED, ledger(lake, id).status());
            assertEquals(List.of(), rereadable(lake));
            TestDatabase other = RealLake.newDatabase();
            try (var fresh = new RealLake(other, DiaryReader.readersOfEverything(2), Clock.systemUTC())) {
                fresh.load(file);
            }
            assertEquals(RealLake.readingHashes(other), RealLake.readingHashes(database));
        }
    }

    @Test
    void aReadingThatStatesLessWaitsForAYes() throws Exception {
        Path file = diary("diary.txt", 6, LINES);
        UUID id;
        try (var lake = lake(database, 2)) {
            id = lake.load(file).id();
        }
        try (var lake = lake(database, 3)) {
            assertEquals(1, rereadable(lake).size());
            Ledger again = reread(lake, id, false);

            assertEquals(fresh(2, file), RealLake.readingHashes(database));
            assertEquals(
                    (long) VISITS,
                    again.files().getFirst().fewer().get("stay").before(),
                    "the ledger says what would be missing");
            assertEquals(List.of(), rereadable(lake), "nobody is asked twice");

            reread(lake, again.id(), true);
            assertEquals(fresh(3, file), RealLake.readingHashes(database));
        }
    }

    @Test
    void whatAClockThatWasBehindRejectedIsAcceptedOnceItIsRight() throws Exception {
        Path file = diary("diary.txt", 7, LINES);
        Clock behind = Clock.fixed(Instant.parse("2018-01-01T00:00:00Z"), ZoneOffset.UTC);
        FormatReaders readers = DiaryReader.readers(2);
        UUID id;
        try (var lake = new RealLake(database, readers, behind)) {
            Ledger rejected = lake.load(file);
            id = rejected.id();
            assertEquals(LINES, rejected.files().getFirst().counts().rejected());
        }
        try (var lake = lake(database, 2)) {
            assertTrue(rereadable(lake).getFirst().available());
            lake.load(file);
            assertEquals(fresh(2, file), RealLake.readingHashes(database));
            assertEquals(0, reread(lake, id, false).files().getFirst().counts().rejected());
            assertEquals(fresh(2, file), RealLake.readingHashes(database));
        }
    }

    @Test
    void foldersOfSmallFilesGoOnWhereTheyStoodWhenTheyAreCancelled() throws Exception {
        int lines = 16 * LINES;
        Path file = folder.resolve("diaries.zip");
        DiaryReader.zipOfSmallFiles(file, DiaryReader.diary(10, lines), 20);
        try (var lake = lake(database, 2)) {
            var commits = new Semaphore(0);
            lake.bus.subscribe(StoreApi.CHANGED, _ -> commits.release());
            UUID id = lake.startImport(file);
            assertTrue(commits.tryAcquire(3, RealLake.GUARD_SECONDS, TimeUnit.SECONDS), "nothing was committed");
            lake.ask(IngestApi.CANCEL, new IngestApi.CancelImport(RealLake.OWNER, id));
            Ledger cancelled = lake.awaitEnd();
            long kept = cancelled.files().stream()
                    .mapToLong(line -> line.counts().stored())
                    .sum();
            assertEquals(Status.CANCELLED, cancelled.status());
            assertTrue(kept > 0 && kept < lines, "some was kept: " + kept);
            for (FileLine line : cancelled.files()) {
                assertTrue(line.message().orElse("").contains("Cancelled"), line::toString);
            }

            Ledger whole = lake.load(file);

            assertEquals(3, whole.files().size(), "the archive and two folders");
            assertEquals(
                    lines - kept,
                    whole.files().stream()
                            .mapToLong(line -> line.counts().stored())
                            .sum());
        }
        assertEquals(fresh(2, file), RealLake.readingHashes(database));
    }

    private RealLake lakeOn(FailingDrive drive) throws Exception {
        FormatReaders readers = DiaryReader.readers(2);
        return new RealLake(database, readers, Clock.systemUTC(), drive.with(new FileWalker(readers)));
    }

    @Test
    void aDriveThatFailsForAMomentIsNotNoticed() throws Exception {
        int lines = 3000; // The file must be longer than the offset of the failure.
        Path file = diary("diary.txt", 8, lines);
        try (var lake = lakeOn(new FailingDrive(50_000, 3))) {
            assertEquals(
                    new Counts(lines, lines, 0, 0, 0),
                    lake.load(file).files().getFirst().counts());
        }
    }

    @Test
    void aDriveThatFailsBeforeTheFirstCommitSaysThatNothingWasStored() throws Exception {
        Path file = diary("diary.txt", 10, LINES);
        FormatReaders readers = DiaryReader.readers(2);
        WalkFunction failing = (_, name, visitor) -> {
            var info = new ContentInfo(name, "gpx", 100, Optional.empty());
            visitor.enter(info).orElseThrow().reject("time-missing", "", 0, "");
            throw new IOError(new IOException("Input/output error"));
        };
        try (var lake = new RealLake(database, readers, Clock.systemUTC(), failing)) {
            Ledger.FileLine line = lake.load(file).files().getFirst();
            assertEquals(Counts.ZERO, line.counts());
            assertTrue(line.message().orElseThrow().contains("None of its records were stored"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void aFileOnADriveThatFailsIsNotDamagedAndGoesOnWhereItStood(boolean packed) throws Exception {
        int lines = 60_000;
        Path file = packed ? zipped("diary.zip", DiaryReader.diary(9, lines)) : diary("diary.txt", 9, lines);
        long before;
        try (var lake = lakeOn(new FailingDrive(Files.size(file) / 2, 1000))) {
            Ledger broken = lake.load(file);
            before = broken.files().getLast().counts().read();
            assertEquals(Status.FAILED, broken.status());
            assertTrue(
                    broken.message().orElseThrow().contains("drive"),
                    broken.message().get());
            assertTrue(before > 0 && before < lines, "some was kept: " + before);
            String message = broken.files().getLast().message().orElseThrow();
            assertTrue(
                    message.contains(String.format(Locale.ROOT, "The first %,d records were kept", before)), message);
        }
        try (var lake = lake(database, 2)) {
            Ledger whole = lake.load(file);

            assertEquals(Status.DONE, whole.status());
            assertEquals(
                    new Counts(lines, lines - before, before, 0, 0),
                    whole.files().getLast().counts());
            assertEquals(fresh(2, file), RealLake.readingHashes(database));
        }
    }
}
