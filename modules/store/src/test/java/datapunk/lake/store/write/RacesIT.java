package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.model.Locality;
import datapunk.lake.store.write.TestLake.TestFile;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two operations on the same file at once, and answers that are lost on their way. */
@Tag("integrity")
class RacesIT {
    private final TestFile file = new TestFile("file", SeededObservations.of(new Random(7), 200));
    private final TestLake lake = new TestLake();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void close() {
        threads.shutdown();
        lake.close();
    }

    /** Starts the work; returns when it has ended or waits for a lock. */
    private <T> Future<T> begun(Callable<T> work) throws Exception {
        Future<T> future = threads.submit(work);
        String waiting = "select count(*) from pg_locks join pg_stat_activity a using (pid)"
                + " where not granted and a.datname = current_database()";
        while (!future.isDone() && lake.text(waiting).equals("0")) {
            try {
                future.get(10, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                assertFalse(future.isDone());
            }
        }
        return future;
    }

    private OpenFile opening(UUID id) {
        return new OpenFile(lake.owner, id, 0, file.id(), file.name(), new ReaderVersion("test", 1, 1), -1, "");
    }

    private String blocks() throws SQLException {
        return lake.text("select coalesce(sum(n), 0) from block where shard_key = " + lake.owner.shard());
    }

    @Test
    void undoingKeepsTheFixesOfAFileThatAnotherImportHasBegun() throws Exception {
        UUID first = lake.load(file, 1000);
        String before = blocks();
        UUID second = lake.open(file);
        Future<Long> undone;
        try (Connection c = lake.writeConnections.open()) {
            assertTrue(new LedgerWriter(c)
                    .open(opening(second), ImportClaims.FIRST_TERM)
                    .alreadyStored());
            undone = begun(() -> lake.undo(first));
            c.commit();
        }
        assertEquals(0, undone.get());
        assertEquals(before, blocks());
    }

    @Test
    void aFileImportedWhileItIsBeingUndoneIsReadAgain() throws Exception {
        UUID first = lake.load(file, 1000);
        String before = blocks();
        UUID second = lake.open(file);
        Future<FileState> begun;
        try (Connection c = lake.writeConnections.open()) {
            new UndoImport(c, new Undo(lake.owner, first), false).run();
            begun = begun(() -> lake.writer.open(opening(second)));
            c.commit();
        }
        assertEquals(new FileState(0, false, false), begun.get());
        lake.append(second, file, 1000, Long.MAX_VALUE);
        lake.writer.updateIndex(new UpdateIndex(lake.owner, true));
        assertEquals(before, blocks());
        IndexCheck.assertIndexMatches(lake);
    }

    @Test
    void twoImportsOfAFileUndoneAtOnceLeaveNothing() throws Exception {
        UUID first = lake.load(file, 1000);
        UUID second = lake.load(file, 1000);
        Future<Long> other;
        try (Connection c = lake.writeConnections.open()) {
            new UndoImport(c, new Undo(lake.owner, first), false).run();
            other = begun(() -> lake.undo(second));
            c.commit();
        }
        other.get();
        for (String line : lake.content()) {
            assertTrue(line.endsWith(" 0 "), line);
        }
    }

    @Test
    void aChunkOfACancelledImportIsRefused() throws SQLException {
        UUID id = lake.open(file);
        lake.append(id, file, 50, 50);
        lake.writer.close(new CloseImport(lake.owner, id, Ledger.Status.CANCELLED, Optional.empty()));
        String before = blocks();
        var late = lake.chunk(id, file, 50, 100);
        var fault = assertThrows(FaultException.class, () -> lake.writer.append(late));
        assertEquals("import-ended", fault.fault().code());
        var begin = assertThrows(FaultException.class, () -> lake.writer.open(opening(id)));
        assertEquals("import-ended", begin.fault().code());
        assertEquals(before, blocks());
        lake.undo(id);
        assertEquals("0", blocks());
    }

    @Test
    void anImportCancelledMidwayAndImportedAgainHoldsEverythingOnce() throws SQLException {
        UUID id = lake.open(file);
        lake.append(id, file, 50, 50);
        lake.writer.close(new CloseImport(lake.owner, id, Ledger.Status.CANCELLED, Optional.empty()));
        lake.load(file, 80);
        try (var fresh = new TestLake()) {
            fresh.load(file, 200);
            assertEquals(fresh.content(), lake.content());
            lake.undo(id);
            assertEquals(fresh.content(), lake.content());
        }
    }

    @Test
    void aChunkSentTwiceAtOnceIsCommittedOnceAndBothAnswersReportAChange() throws Exception {
        UUID id = lake.open(file);
        lake.writer.open(opening(id));
        Append chunk = lake.chunk(id, file, 0, 100);
        Future<datapunk.lake.bus.store.StoreWriteApi.Appended> again;
        Counts counts;
        try (Connection c = lake.writeConnections.open()) {
            counts = new ChunkCommit(
                            c, chunk.owner(), new LedgerWriter.Running(false, Set.of(), Optional.empty(), false), false)
                    .write(chunk)
                    .counts();
            again = begun(() -> lake.writer.append(chunk));
            c.commit();
        }
        assertEquals(100, counts.read());
        assertEquals(Counts.ZERO, again.get().counts());
        assertTrue(again.get().change().orElseThrow().touches(Period.days(-9, 99)));
    }

    @Test
    void aRepeatedUndoReportsThatSomethingMayHaveChanged() throws SQLException {
        UUID id = lake.load(file, 1000);
        lake.undo(id);
        var again = lake.writer.undo(new Undo(lake.owner, id));
        assertEquals(0, again.removed());
        assertTrue(again.change().orElseThrow().touches(0, 0));
    }

    @Test
    void accountsThatWriteTheSameLocalitiesAtOnceDoNotBlockEachOther() throws Exception {
        try (var other = new TestLake()) {
            for (int round = 0; round < 8; round++) {
                List<Callable<Object>> both = new ArrayList<>();
                both.add(naming(lake, round, 40));
                both.add(naming(other, round, 3000));
                for (Future<Object> done : threads.invokeAll(both)) {
                    done.get();
                }
            }
        }
    }

    private Callable<Object> naming(TestLake in, int round, int names) throws SQLException {
        UUID id = in.open(file);
        var part = new TestFile("file " + round, file.observations());
        in.writer.open(new OpenFile(in.owner, id, 0, part.id(), part.name(), new ReaderVersion("test", 1, 1), -1, ""));
        Map<Long, Locality> localities = new HashMap<>();
        for (long i = 0; i < names; i++) {
            localities.put(i, new Locality("DE", "Germany", "", "", "Europe/Berlin", round + " town " + i));
        }
        Append s = in.chunk(id, part, 0, 20);
        var append = new Append(
                s.owner(), id, s.file(), s.observations(), s.rejects(), 0, 20, localities, Map.of(), s.end());
        return () -> in.writer.append(append);
    }

    @Test
    void textWithNulCharactersIsKeptWithReplacements() throws SQLException {
        UUID id = lake.open(file);
        lake.writer.open(
                new OpenFile(lake.owner, id, 0, file.id(), "nul \u0000 here", new ReaderVersion("test", 1, 1), -1, ""));
        assertEquals(
                "nul \ufffd here", lake.text("select path from import_file where shard_key = " + lake.owner.shard()));
    }
}
