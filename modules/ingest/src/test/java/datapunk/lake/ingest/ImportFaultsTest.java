package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportFinished;
import datapunk.lake.bus.ingest.IngestApi.ImportProgress;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What an import does when something fails, is missing, or is cancelled. */
class ImportFaultsTest extends ImportTestCase {
    @Test
    void anImportWaitsForADatabaseThatIsAway() throws Exception {
        for (int i = 0; i < 5; i++) {
            store.faults.add(Fault.outside("database-away", "Away."));
        }
        store.faults.add(new Fault(Fault.Category.CAPACITY, "timeout", "Late."));
        start(SMALL);
        importFile();

        assertEquals(Status.DONE, awaitEnd().ledger().status());
        assertEquals(walker.size(), contentAppends().getLast().to());
    }

    @Test
    void anyOtherFaultFailsTheFileWithItsText() throws Exception {
        store.faults.add(new Fault(Fault.Category.LAKE, "database-error", "It broke."));
        start(SMALL);
        importFile();

        ImportFinished f = awaitEnd();

        assertEquals(Status.FAILED, f.ledger().status());
        assertEquals("It broke.", f.ledger().message().orElseThrow());
        FileEnd end = contentAppends().getLast().end().orElseThrow();
        assertEquals(Status.FAILED, end.status());
    }

    @Test
    void oneFileThatFailsDoesNotStopTheOthers() throws Exception {
        Path second = Files.writeString(folder.resolve("second.zip"), "other bytes");
        store.faults.add(new Fault(Fault.Category.LAKE, "database-error", "It broke."));
        start(SMALL);
        ask(
                IngestApi.START,
                new IngestApi.StartImport(
                        OWNER,
                        List.of(
                                new IngestApi.InputPath(file, "one", false),
                                new IngestApi.InputPath(second, "two", false)),
                        false,
                        true));

        ImportFinished f = awaitEnd();

        assertEquals(Status.DONE, f.ledger().status());
        assertEquals("1 of 2 files could not be read.", f.ledger().message().orElseThrow());
    }

    @Test
    void cancellingStopsAndKeepsWhatIsCommitted() throws Exception {
        Promise<Void> gate = Promise.promise();
        Future<Void> held = holdAfter(1, gate.future());
        start(SMALL);
        UUID id = importFile();
        held.await(TimeLimits.scale(120), TimeUnit.SECONDS);

        ask(IngestApi.CANCEL, new IngestApi.CancelImport(OWNER, id));
        gate.complete();

        assertEquals(Status.CANCELLED, awaitEnd().ledger().status());
        assertTrue(walker.read.get() < walker.size());
        FileEnd end = contentAppends().getLast().end().orElseThrow();
        assertEquals(Status.CANCELLED, end.status());
    }

    @Test
    void anImportThatOnlyHasToEndIsNotCancelledButUndoneLater() throws Exception {
        Promise<Void> arrived = Promise.promise();
        Promise<Void> gate = Promise.promise();
        store.closeGate = () -> {
            arrived.complete();
            return gate.future();
        };
        start(SMALL);
        UUID id = importFile();
        arrived.future().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);

        var fault =
                assertThrows(FaultException.class, () -> ask(IngestApi.CANCEL, new IngestApi.CancelImport(OWNER, id)));
        gate.complete();

        assertEquals("import-not-running", fault.fault().code());
        assertEquals(Status.DONE, awaitEnd().ledger().status());
    }

    @Test
    void anImportThatEndsWhileItIsListedIsNotAnnouncedAgainAsThatOfAnotherProcess() throws Exception {
        Promise<Void> listed = Promise.promise();
        Promise<Void> ended = Promise.promise();
        Promise<Void> listedAgain = Promise.promise();
        store.closeGate = listed::future;
        store.listGate = list -> {
            if (list.imports().isEmpty()) {
                if (listed.future().isComplete()) {
                    listedAgain.tryComplete();
                }
                return Future.succeededFuture(list);
            }
            listed.tryComplete();
            return ended.future().map(list);
        };
        start(SMALL);
        importFile();
        awaitEnd();

        ended.complete();
        listedAgain.future().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);

        assertEquals(0, store.ledgerReads.get());
    }

    @Test
    void anImportThatWaitsForTheDatabaseCanBeCancelled() throws Exception {
        for (int i = 0; i < 10_000; i++) {
            store.faults.add(Fault.outside("database-away", "Away."));
        }
        start(SMALL);
        UUID id = importFile();
        ImportProgress p;
        do {
            p = progress.poll(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        } while (p != null && p.status() != Status.WAITING);

        ask(IngestApi.CANCEL, new IngestApi.CancelImport(OWNER, id));

        assertEquals(Status.CANCELLED, awaitEnd().ledger().status());
    }

    @Test
    void aRunningImportIsNotUndone() throws Exception {
        Promise<Void> gate = Promise.promise();
        store.gate = gate::future;
        start(SMALL);
        UUID id = importFile();

        var fault = assertThrows(FaultException.class, () -> ask(IngestApi.UNDO, new IngestApi.UndoImport(OWNER, id)));
        gate.complete();
        awaitEnd();

        assertEquals("import-running", fault.fault().code());
        var unknown = new IngestApi.CancelImport(OWNER, id);
        assertThrows(FaultException.class, () -> {
            while (true) {
                ask(IngestApi.CANCEL, unknown);
            }
        });
        assertEquals(
                store.appends.size(),
                ask(IngestApi.UNDO, new IngestApi.UndoImport(OWNER, id)).removed());
    }

    @Test
    void aPathThatIsNotThereIsRefusedBeforeAnythingIsWritten() throws Exception {
        start(SMALL);
        var start = new IngestApi.StartImport(
                OWNER, List.of(new IngestApi.InputPath(folder.resolve("none"), "none", false)), false, true);

        var fault = assertThrows(FaultException.class, () -> ask(IngestApi.START, start));

        assertEquals("file-missing", fault.fault().code());
        assertTrue(store.open.isEmpty());
    }

    @Test
    void aFileThatIsGoneWhenAnImportIsResumedFailsWithASentence() throws Exception {
        var id = UUID.randomUUID();
        store.open.put(
                id,
                new OpenImport(
                        OWNER,
                        id,
                        false,
                        List.of(new StoreWriteApi.InputPath(
                                folder.resolve("gone").toString(), "gone", false)),
                        true));
        start(SMALL);

        ImportFinished f = awaitEnd();

        assertEquals(Status.FAILED, f.ledger().status());
        assertTrue(f.ledger().message().orElseThrow().contains("no longer exists"));
        assertEquals(1, store.lines.size());
    }
}
