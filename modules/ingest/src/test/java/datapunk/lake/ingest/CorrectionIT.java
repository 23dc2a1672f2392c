package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.RereadableImport;
import datapunk.lake.bus.ingest.IngestApi.RereadableImports;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.ingest.source.WalkFunction;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a start, the lake corrects what older readers and rules have stored, without being asked. */
@Tag("integrity")
class CorrectionIT {
    private static final int LINES = 600;
    /** After the first commit of a diary. */
    private static final int STALLING_LINE = 550;

    private static final String SECRET = "Tr0ub4dor-3";

    private final TestDatabase database = RealLake.newDatabase();
    private final CountDownLatch stalled = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private final Path folder;

    CorrectionIT(@TempDir Path folder) {
        this.folder = folder;
        database.execute("insert into account (shard_key, name) values (" + RealLake.OWNER.shard() + ", 'owner')");
    }

    private Path writeDiary(String name, long seed) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, DiaryReader.diary(seed, LINES));
    }

    private RealLake start(FormatReaders readers) throws Exception {
        return RealLake.correcting(database, readers, new FileWalker(readers)::walk);
    }

    private FormatReaders stallingReaders() {
        return new FormatReaders(
                List.of(new StallingReader(DiaryReader.readers(2).all().getFirst(), STALLING_LINE, stalled, released)));
    }

    /** Starts version 2, and waits until its first re-read is held up halfway. */
    private RealLake startAndStall() throws Exception {
        RealLake lake = start(stallingReaders());
        assertTrue(stalled.await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS));
        return lake;
    }

    private static RereadableImports describe(RealLake lake) {
        return lake.bus
                .ask(IngestApi.LIST_REREADABLE, new IngestApi.ListRereadable(RealLake.OWNER))
                .await();
    }

    private static RereadableImports awaitCorrected(RealLake lake) {
        return Await.value(
                "the lake has corrected what it can",
                () -> Optional.of(describe(lake))
                        .filter(state ->
                                !state.keysWait() && state.imports().stream().noneMatch(RereadableImport::automatic)));
    }

    private static List<String> hashFreshLake(Path... files) throws Exception {
        TestDatabase other = RealLake.newDatabase();
        try (var lake = RealLake.forShortDiaries(other, 2)) {
            for (Path file : files) {
                lake.load(file);
            }
        }
        return RealLake.readingHashes(other);
    }

    private String listStatuses() {
        return database.queryText("select string_agg(status, ' ' order by started) from import");
    }

    @Test
    void itSurvivesAKillAndGoesOnWhenADiskReturns() throws Exception {
        Path onDisk = writeDiary("disk/diary.txt", 1);
        Path beside = writeDiary("beside.txt", 2);
        Path other = writeDiary("other.txt", 3);
        try (var lake = RealLake.forShortDiaries(database, 1)) {
            lake.load(other);
            lake.load(onDisk, beside);
        }
        Path unplugged = Files.move(folder.resolve("disk"), folder.resolve("unplugged"));
        startAndStall().kill();
        released.countDown();

        try (var lake = start(DiaryReader.readers(2))) {
            lake.awaitEnd();
            lake.awaitEnd();
            assertEquals(
                    List.of(List.of(onDisk.toString())),
                    describe(lake).imports().stream()
                            .map(RereadableImport::awaited)
                            .toList());

            Files.move(unplugged, folder.resolve("disk"));
            assertTrue(lake.awaitEnd().automatic());

            assertEquals(new RereadableImports(List.of(), 2, List.of(), false), describe(lake));
            assertEquals("replaced replaced done replaced done", listStatuses());
            assertEquals(hashFreshLake(other, onDisk, beside), RealLake.readingHashes(database));
        }
    }

    @Test
    void aDiskThatGoesInTheMiddleOfAFolderTakesNoDocumentWithIt() throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        Path unplugged = folder.resolve("unplugged");
        for (String name : List.of("a.txt", "b.txt", "c.txt")) {
            Files.writeString(disk.resolve(name), "Letter " + name);
        }
        try (var lake = new RealLake(database, DiaryReader.readersOfEverything(0), Clock.systemUTC())) {
            lake.load(disk);
        }
        FormatReaders readers = DiaryReader.readersOfEverything(2);
        var hasGone = new AtomicBoolean();
        WalkFunction unplugging = (file, name, visitor) -> {
            new FileWalker(readers).walk(file, name, visitor);
            if (!hasGone.getAndSet(true)) {
                Files.move(disk, unplugged);
            }
        };

        try (var lake = RealLake.correcting(database, readers, unplugging)) {
            Ledger broken = lake.awaitEnd();
            assertEquals("3", database.queryText("select count(*) from item"));
            assertEquals(Status.FAILED, broken.status());

            Await.until(
                    "the lake has missed the files",
                    () -> database.queryText("select max(attempt_skipped) from import")
                            .equals("3"));
            Files.move(unplugged, disk);
            lake.awaitEnd();
            assertEquals("replaced replaced done", listStatuses());
            assertEquals("3", database.queryText("select count(*) from item"));
        }
    }

    @Test
    void itNeitherDropsRecordsNorImportsWhatTheUserDidNot() throws Exception {
        Path changed = writeDiary("changed.txt", 4);
        Path cancelled = writeDiary("cancelled.txt", 5);
        Path reduced = writeDiary("reduced.txt", 6);
        try (var lake = RealLake.forShortDiaries(database, 2)) {
            lake.load(changed);
            UUID id = lake.load(cancelled).id();
            database.execute("update import set status = 'cancelled' where id = '" + id + "'");
            id = lake.load(writeDiary("moved.txt", 10)).id();
            database.execute("update import set place = 'moved' where id = '" + id + "'");
            lake.load(reduced);
        }
        List<String> before = RealLake.readingHashes(database);
        Files.setLastModifiedTime(
                writeDiary("changed.txt", 7), FileTime.from(Instant.now().plusSeconds(1)));

        try (var lake = start(DiaryReader.readers(3))) {
            Ledger fewer = lake.awaitEnd();
            RereadableImports state = awaitCorrected(lake);

            assertEquals(List.of(fewer.id()), state.unconfirmed());
            assertEquals(3, state.imports().size(), "the user may still ask for the others");
            assertEquals("done cancelled done replaced done", listStatuses());
            assertEquals(before, RealLake.readingHashes(database));
        }
    }

    @Test
    void theUserGoesFirstAndTheIdOfAnImportKeepsWorking() throws Exception {
        UUID id;
        try (var lake = RealLake.forShortDiaries(database, 1)) {
            id = lake.load(writeDiary("diary.txt", 8)).id();
        }
        try (var lake = startAndStall()) {
            var removal = lake.bus.ask(
                    IngestApi.REMOVE_KINDS,
                    new IngestApi.RemoveKinds(RealLake.OWNER, Optional.of(id), Set.of(ObservationKind.FIX)));
            Await.until(
                    "the re-read is asked to give way",
                    () -> database.queryText("select count(*) from import where cancelled")
                            .equals("1"));
            released.countDown();
            removal.await();
            assertEquals(Status.CANCELLED, lake.awaitEnd().status());
            // The cancelled re-read may just have finished its only file, and then needs no successor.
            awaitCorrected(lake);
            Await.until("no import runs", () -> !listStatuses().matches(".*(queued|running).*"));
            assertEquals("0 6", database.queryText("select (select count(*) from block) || ' ' || count(*) from item"));

            lake.ask(IngestApi.REREAD, new IngestApi.RereadImport(RealLake.OWNER, id, false, Set.of()));
            Await.until("one import stands for all", () -> listStatuses().matches("(replaced )+done"));
            assertEquals(
                    6,
                    lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, id))
                            .removed());
            assertEquals("undone", database.queryText("select string_agg(distinct status, ' ') from import"));
        }
    }

    /** The import is cancelled after a kill, so its file gets no end. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReadingThatBrokeOffKeepsNoRemovedKind(boolean isReread) throws Exception {
        Path file = writeDiary("diary.txt", 13);
        if (isReread) {
            try (var lake = RealLake.forShortDiaries(database, 1)) {
                lake.load(file);
            }
        }
        RealLake killed = start(stallingReaders());
        if (!isReread) {
            killed.startImport(file);
        }
        Await.until(
                "a chunk is committed",
                () -> database.queryText("select count(*) from import_file where status = 'running' and checkpoint > 0")
                        .equals("1"));
        killed.kill();
        released.countDown();
        database.execute("update import set cancelled = true where status = 'running'");

        try (var lake = RealLake.forShortDiaries(database, 2)) {
            Await.until("it is cancelled", () -> listStatuses().endsWith("cancelled"));
            assertEquals("1", database.queryText("select count(*) from reading"));
            lake.ask(
                    IngestApi.REMOVE_KINDS,
                    new IngestApi.RemoveKinds(RealLake.OWNER, Optional.empty(), Set.of(ObservationKind.FIX)));
            assertEquals("0", database.queryText("select count(*) from fix"));
        }
    }

    @Test
    void whatOlderRulesHaveLeftOfADeletionGoesWithoutTheFile() throws Exception {
        Path file = writeDiary("diary.txt", 9);
        try (var lake = RealLake.forShortDiaries(database, 2)) {
            lake.load(file);
        }
        Files.delete(file);
        String end = database.queryText(
                "select to_json(min(time)) from (select time from fix order by time offset 100) later");
        database.execute("""
                update import set without = '{stay}', replay = true;
                insert into correction (shard_key, id, at, value, replay) values
                    (%1$d, gen_random_uuid(), '1990-01-01',
                     '{"kind": "delete", "start": "1990-01-01T00:00:00Z", "end": %2$s}', true),
                    (%1$d, gen_random_uuid(), '1995-01-01 12:00Z',
                     '{"kind": "hide-stay", "at": "1995-01-01T12:00:00Z"}', false)
                """.formatted(RealLake.OWNER.shard(), end.replace("+00:00", "Z")));

        try (var lake = start(DiaryReader.readers(2))) {
            awaitCorrected(lake);
            assertEquals(
                    "494 points, 0 stays, 2 edits",
                    database.queryText("select (select count(*) from fix) || ' points, ' || (select count(*) from item)"
                            + " || ' stays, ' || count(*) || ' edits' from correction"));
        }
    }

    @Test
    void aFileThatTheUserRemovedAsADocumentDoesNotReturnAsAnotherKind() throws Exception {
        Path hidden = writeDiary("hidden.txt", 11);
        Path removed = folder.resolve("removed.zip");
        DiaryReader.zipOfSmallFiles(removed, DiaryReader.diary(12, LINES), LINES);
        RemovalApi.Selection marked;
        try (var lake = new RealLake(database, DiaryReader.readersOfEverything(0), Clock.systemUTC())) {
            Optional<UUID> id = Optional.of(lake.load(removed).id());
            lake.ask(
                    IngestApi.REMOVE_KINDS,
                    new IngestApi.RemoveKinds(RealLake.OWNER, id, Set.of(ObservationKind.DOCUMENT)));
            lake.load(hidden);
            var item = new ItemId(ItemId.NO_TIME, UUID.fromString(database.queryText("select id from item")));
            marked = new RemovalApi.Selection(RealLake.OWNER, List.of(item), ZoneOffset.UTC);
            lake.ask(RemovalApi.HIDE, marked);
        }
        try (var lake = start(DiaryReader.readersOfEverything(2))) {
            lake.awaitEnd();
            lake.awaitEnd();
            assertEquals("replaced replaced done done", listStatuses());
            assertEquals("0", database.queryText("select count(*) from fix"));

            lake.ask(RemovalApi.RESTORE, marked);
            assertEquals(List.of(), awaitCorrected(lake).imports());
            assertEquals("594", database.queryText("select count(*) from fix"), "it is read once it is shown again");
        }
    }

    @Test
    void secretsAreMaskedEvenWithoutTheirFilesAndKeysWaitUntilThen() throws Exception {
        FormatReaders readers = FormatReaders.standard();
        Path email = Files.writeString(
                folder.resolve("gone.eml"),
                "From: a@example.org\nDate: Mon, 2 Mar 2020 10:00:00 +0000\nSubject: Router\n\npassword: " + SECRET);
        Path text = Files.writeString(folder.resolve("gone.txt"), "For the shed. password: " + SECRET);
        Path kept = Files.writeString(folder.resolve("kept.txt"), "For the bike. password: " + SECRET);
        try (var lake = new RealLake(database, readers, Clock.systemUTC(), new FileWalker(readers)::walk, false)) {
            lake.load(email, text);
            lake.load(kept);
        }
        Files.delete(email);
        Files.delete(text);
        var allowed = new IngestApi.RequireCorrected(RealLake.OWNER);
        try (var lake = new RealLake(database)) {
            var refused = assertThrows(FaultException.class, () -> lake.ask(IngestApi.REQUIRE_CORRECTED, allowed));
            assertEquals("data-being-corrected", refused.fault().code());
        }

        try (var lake = start(readers)) {
            lake.awaitEnd();
            assertEquals(List.of(), awaitCorrected(lake).imports());
            lake.ask(IngestApi.REQUIRE_CORRECTED, allowed);
            String stored = database.queryText("select string_agg(item::text, ' ') from item");
            assertFalse(stored.contains(SECRET), stored);
            assertEquals("3", database.queryText("select count(*) from item where body like '%password: •••%'"));
        }
    }
}
