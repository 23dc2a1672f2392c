package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Ledger.FileLine;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What somebody does not want of a file is not in the lake, whether they say so before or after it was imported. */
@Tag("integrity")
class LeftOutIT {
    private static final int LINES = 600;
    private static final int VISITS = LINES / 100;
    private static final Set<SelectableKind> VISIT = Set.of(ObservationKind.STAY);

    @TempDir
    private Path folder;

    private final TestDatabase database = RealLake.newDatabase();

    private static RealLake lake(TestDatabase database) throws Exception {
        return RealLake.forShortDiaries(database, 2);
    }

    private Path diary(String name) throws IOException {
        return Files.writeString(folder.resolve(name), DiaryReader.diary(1, LINES));
    }

    private static Ledger load(RealLake lake, Path file, Set<SelectableKind> without) throws Exception {
        var input = new IngestApi.InputPath(file, file.getFileName().toString(), false);
        lake.ask(IngestApi.START, new IngestApi.StartImport(RealLake.OWNER, List.of(input), false, true, without));
        return lake.awaitEnd();
    }

    private static IngestApi.KindsRemoved remove(RealLake lake, Optional<UUID> id) throws Exception {
        return lake.ask(IngestApi.REMOVE_KINDS, new IngestApi.RemoveKinds(RealLake.OWNER, id, VISIT));
    }

    private static Ledger ledger(RealLake lake, UUID id) throws Exception {
        return lake.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(RealLake.OWNER, id));
    }

    private static void undo(RealLake lake, UUID id) throws Exception {
        lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, id));
    }

    /** The hashes of a new lake that has only seen this import. */
    private static List<String> fresh(Path file, Set<SelectableKind> without) throws Exception {
        TestDatabase other = RealLake.newDatabase();
        try (var lake = lake(other)) {
            load(lake, file, without);
        }
        return RealLake.readingHashes(other);
    }

    @Test
    void theLedgerCountsWhatWasLeftOut() throws Exception {
        try (var lake = lake(database)) {
            Ledger ledger = load(lake, diary("a.txt"), VISIT);

            FileLine line = ledger.files().getFirst();
            assertEquals(new Counts(LINES, LINES - VISITS, 0, 0, VISITS), line.counts());
            assertEquals(Map.of("left-out-by-you", (long) VISITS), line.rejects());
            assertFalse(line.observations().containsKey("stay"));
            assertEquals(List.of("places"), KindSelection.listNames(ledger.without()));
            assertEquals("0", database.queryText("select count(*) from item"));
            assertEquals("0", database.queryText("select count(*) from quarantine"));

            FileLine again = load(lake, diary("b.txt"), VISIT).files().getFirst();
            assertEquals(new Counts(LINES, 0, LINES - VISITS, 0, VISITS), again.counts());
        }
    }

    @Test
    void importingTheSameFileWithoutTheWishReadsWhatWasLeftOut() throws Exception {
        Path file = diary("a.txt");
        List<String> whole = fresh(file, Set.of());
        List<String> reduced = fresh(file, VISIT);
        assertNotEquals(whole, reduced);
        try (var lake = lake(database)) {
            UUID first = load(lake, file, VISIT).id();
            Ledger second = load(lake, file, Set.of());
            assertEquals(
                    new Counts(LINES, VISITS, LINES - VISITS, 0, 0),
                    second.files().getFirst().counts());

            undo(lake, first);
            assertEquals(whole, RealLake.readingHashes(database));

            load(lake, file, VISIT);
            undo(lake, second.id());
            assertEquals(reduced, RealLake.readingHashes(database), "each import has brought what it says");
        }
    }

    @Test
    void removingAKindLaterIsAsIfItHadBeenLeftOut() throws Exception {
        Path file = diary("a.txt");
        try (var lake = lake(database)) {
            UUID id = load(lake, file, Set.of()).id();

            assertEquals(new IngestApi.KindsRemoved(VISITS, List.of(id)), remove(lake, Optional.empty()));

            assertEquals(fresh(file, VISIT), RealLake.readingHashes(database));
            FileLine line = ledger(lake, id).files().getFirst();
            assertEquals(new Counts(LINES, LINES - VISITS, 0, 0, VISITS), line.counts());
            assertEquals(Map.of("left-out-by-you", (long) VISITS), line.rejects());
            assertEquals(new IngestApi.KindsRemoved(0, List.of()), remove(lake, Optional.of(id)));
        }
    }

    @Test
    void whatAnotherImportStatesTooStays() throws Exception {
        Path file = diary("a.txt");
        try (var lake = lake(database)) {
            UUID first = load(lake, file, Set.of()).id();
            UUID second = load(lake, file, Set.of()).id();

            assertEquals(0, remove(lake, Optional.of(first)).removed());
            assertEquals(String.valueOf(VISITS), database.queryText("select count(*) from item"));

            undo(lake, second);
            assertEquals(fresh(file, VISIT), RealLake.readingHashes(database));
        }
    }

    @Test
    void readingAgainBringsBackWhatWasRemoved() throws Exception {
        Path file = diary("a.txt");
        try (var lake = lake(database)) {
            UUID id = load(lake, file, Set.of()).id();
            remove(lake, Optional.of(id));

            lake.ask(IngestApi.REREAD, new IngestApi.RereadImport(RealLake.OWNER, id, false, VISIT));

            assertEquals(Status.DONE, lake.awaitEnd().status());
            assertEquals(Status.REPLACED, ledger(lake, id).status());
            assertEquals(fresh(file, Set.of()), RealLake.readingHashes(database));
        }
    }
}
