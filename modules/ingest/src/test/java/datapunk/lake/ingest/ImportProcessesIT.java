package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two processes with one database import at the same time, resume and cancel each other's imports. */
@Tag("integrity")
class ImportProcessesIT {
    private static final int RECORDS = 60_000;
    private static final long POLL_NANOS = 25_000_000;

    @TempDir
    private static Path folder;

    /** The file whose import is disturbed, and the tables after an undisturbed one. */
    private static Path life;

    private static List<String> tablesOfLife;

    @BeforeAll
    static void importLife() throws Exception {
        life = records("life.json", 0, RECORDS);
        tablesOfLife = importUndisturbed(life);
    }

    /** @param from number of the first record: records of the same number are the same */
    private static Path records(String name, int from, int count) throws IOException {
        var text = new StringBuilder("{\"locations\":[");
        for (int i = from; i < from + count; i++) {
            text.append(i == from ? "" : ",")
                    .append("{\"latitudeE7\":")
                    .append(500_000_000 + i % 5_000 * 100)
                    .append(",\"longitudeE7\":")
                    .append(80_000_000 + i % 7_000 * 100)
                    .append(",\"accuracy\":")
                    .append(5 + i % 20)
                    .append(",\"source\":\"GPS\",\"timestamp\":\"")
                    .append(java.time.Instant.ofEpochSecond(1_500_000_000L + 30L * i))
                    .append("\"}");
        }
        return Files.writeString(folder.resolve(name), text.append("]}"));
    }

    private static Ledger ledger(RealLake lake, UUID id) throws Exception {
        return lake.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(RealLake.OWNER, id));
    }

    private static Ledger awaitFinished(RealLake lake, UUID id) throws Exception {
        return awaitLedger(lake, id, ledger -> ledger.finished().isPresent());
    }

    /**
     * The ledger once it meets the condition. A call fails when its database connection was terminated before; then it
     * is repeated.
     */
    private static Ledger awaitLedger(RealLake lake, UUID id, Predicate<Ledger> condition) throws Exception {
        long startNanos = System.nanoTime();
        while (true) {
            try {
                Ledger ledger = ledger(lake, id);
                if (condition.test(ledger)) {
                    return ledger;
                }
            } catch (FaultException e) {
                assertEquals(Fault.Category.OUTSIDE, e.fault().category(), e::toString);
            }
            long waited = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
            assertTrue(waited < RealLake.GUARD_SECONDS, "the import never reached the expected state");
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static long storedRecords(Ledger ledger) {
        return ledger.files().stream().mapToLong(line -> line.counts().stored()).sum();
    }

    private static void awaitStored(RealLake lake, UUID id) throws Exception {
        awaitLedger(lake, id, ledger -> storedRecords(ledger) > 0);
    }

    private static List<String> importUndisturbed(Path... files) throws Exception {
        TestDatabase database = RealLake.newDatabase();
        try (var lake = new RealLake(database)) {
            lake.load(files);
        }
        return RealLake.tableHashes(database);
    }

    @Test
    void anotherProcessResumesTheImportOfAKilledOne() throws Exception {
        TestDatabase database = RealLake.newDatabase();
        var first = new RealLake(database);
        try (var second = new RealLake(database)) {
            UUID id = first.startImport(life);
            awaitStored(second, id);
            assertEquals(Status.RUNNING, ledger(second, id).status());
            first.kill();
            Ledger ledger = awaitFinished(second, id);
            assertEquals(Status.DONE, ledger.status(), ledger::toString);
            assertEquals(RECORDS, storedRecords(ledger));
            assertEquals(tablesOfLife, RealLake.tableHashes(database));
        }
    }

    @Test
    void twoProcessesImportOverlappingFilesOfOneOwnerAtTheSameTime() throws Exception {
        Path early = records("early.json", 0, RECORDS / 2);
        Path late = records("late.json", RECORDS / 4, RECORDS / 2);
        List<String> expected = importUndisturbed(early, late);
        TestDatabase database = RealLake.newDatabase();
        try (var first = new RealLake(database);
                var second = new RealLake(database)) {
            UUID one = first.startImport(early);
            UUID two = second.startImport(late);
            long storedRecords = storedRecords(awaitFinished(second, one)) + storedRecords(awaitFinished(first, two));
            assertEquals(RECORDS * 3 / 4, storedRecords);
            assertEquals(expected, RealLake.tableHashes(database));
        }
    }

    @Test
    void anotherProcessCanCancelARunningImportButNotUndoIt() throws Exception {
        Path file = records("long.json", 0, 6 * RECORDS);
        TestDatabase database = RealLake.newDatabase();
        try (var holder = new RealLake(database);
                var other = new RealLake(database)) {
            UUID id = holder.startImport(file);
            awaitStored(other, id);
            var undo = new IngestApi.UndoImport(RealLake.OWNER, id);
            var refused = assertThrows(FaultException.class, () -> other.ask(IngestApi.UNDO, undo));
            assertEquals("import-running", refused.fault().code());
            other.ask(IngestApi.CANCEL, new IngestApi.CancelImport(RealLake.OWNER, id));
            Ledger ledger = awaitFinished(other, id);
            assertEquals(Status.CANCELLED, ledger.status());
            assertEquals(Status.CANCELLED, other.awaitEnd().status(), "also published in the other process");
            assertTrue(storedRecords(ledger) < 6 * RECORDS, "it ended before its end");
            other.ask(IngestApi.UNDO, undo);
            assertEquals("0", database.queryText("select count(*) from fix"));
        }
    }

    @Test
    void anImportWhoseDatabaseConnectionsAreTerminatedIsCompletedOnce() throws Exception {
        TestDatabase database = RealLake.newDatabase();
        try (var first = new RealLake(database);
                var second = new RealLake(database)) {
            UUID id = first.startImport(life);
            for (int i = 0; i < 6; i++) {
                database.queryText("select count(pg_terminate_backend(pid)) from pg_stat_activity"
                        + " where application_name like 'lake-%' and datname = current_database()");
                LockSupport.parkNanos(150_000_000);
            }
            Ledger ledger = awaitFinished(second, id);
            assertEquals(Status.DONE, ledger.status(), ledger::toString);
            assertEquals(RECORDS, storedRecords(ledger));
            assertEquals(tablesOfLife, RealLake.tableHashes(database));
        }
    }
}
