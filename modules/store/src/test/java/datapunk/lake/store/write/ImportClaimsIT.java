package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.ClaimImport;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.bus.store.StoreWriteApi.RequestCancel;
import datapunk.lake.bus.store.StoreWriteApi.UnfinishedImport;
import datapunk.lake.store.originals.Places;
import datapunk.lake.store.query.KnownLake;
import datapunk.lake.store.write.TestLake.TestFile;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several processes on one database: each import is run by one of them at a time. */
@Tag("integrity")
class ImportClaimsIT {
    private static final int RECORDS = 3000;
    private static final int CHUNK = 1000;

    private final TestLake lake = new TestLake();
    private final TestFile file = new TestFile("life", List.copyOf(SeededObservations.of(new Random(11), RECORDS)));
    private final StoreWriter other = new StoreWriter(lake.writeConnections, false, new Places("elsewhere", false));

    @AfterEach
    void close() {
        other.close();
        lake.close();
    }

    private UnfinishedImport seenBy(StoreWriter process, UUID id) throws SQLException {
        return process.unfinished().imports().stream()
                .filter(one -> one.request().id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private long claimedBy(StoreWriter process, UUID id) throws SQLException {
        return process.claim(new ClaimImport(lake.owner, id)).term();
    }

    /** Claims an import whose process has just ended: PostgreSQL releases its lock a moment later. */
    private long claimedOnceFree(StoreWriter process, UUID id) throws SQLException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(KnownLake.GUARD_SECONDS);
        long term = claimedBy(process, id);
        while (term == 0 && System.nanoTime() < end) {
            term = claimedBy(process, id);
        }
        return term;
    }

    private OpenFile opening(UUID id) {
        return new OpenFile(lake.owner, id, 0, file.id(), file.name(), new ReaderVersion("test", 1, 1), -1, "");
    }

    /** Ends the database sessions that hold the claims, as a restart of the database does. */
    private void loseSessions() throws SQLException {
        lake.text("select count(pg_terminate_backend(pid, 120000)) from pg_stat_activity"
                + " where application_name = 'lake-imports' and datname = current_database()");
    }

    private static void assertClaimLost(org.junit.jupiter.api.function.Executable writing) {
        var fault = assertThrows(FaultException.class, writing);
        assertEquals(StoreWriteApi.CLAIM_LOST, fault.fault().code());
    }

    @Test
    void anImportOfALivingProcessIsListedButCannotBeClaimed() throws SQLException {
        UUID id = lake.open(file);
        assertEquals(ImportClaims.FIRST_TERM, seenBy(lake.writer, id).term());
        assertEquals(0, seenBy(other, id).term());
        assertEquals(0, claimedBy(other, id));
        assertEquals(ImportClaims.FIRST_TERM, claimedBy(lake.writer, id), "claiming twice changes nothing");
        assertClaimLost(() -> other.open(opening(id)));
    }

    @Test
    void anImportOfADeadProcessIsClaimedAndEndsLikeAnUndisturbedOne() throws SQLException {
        UUID id = lake.open(file);
        lake.append(id, file, CHUNK, CHUNK + 1);
        lake.writer.close();
        assertEquals(ImportClaims.FIRST_TERM + 1, claimedOnceFree(other, id));
        assertEquals(2 * CHUNK, other.open(opening(id)).checkpoint());
        other.append(lake.chunk(id, file, 2 * CHUNK, RECORDS));
        other.close(new CloseImport(lake.owner, id, Ledger.Status.DONE, Optional.empty()));
        assertEquals(0, claimedBy(other, id), "it has ended");
        lake.writer.updateIndex(new StoreWriteApi.UpdateIndex(lake.owner, true));
        try (var calm = new TestLake()) {
            calm.load(file, CHUNK);
            assertEquals(calm.content(), lake.content());
        }
    }

    @Test
    void aProcessThatLostItsSessionContinuesUnlessAnotherTookOver() throws SQLException {
        UUID kept = lake.open(file);
        loseSessions();
        lake.append(kept, file, CHUNK, 1);
        assertEquals(ImportClaims.FIRST_TERM, seenBy(lake.writer, kept).term(), "its session is taken again");
        assertEquals(0, claimedBy(other, kept));

        loseSessions();
        assertEquals(ImportClaims.FIRST_TERM + 1, claimedBy(other, kept));
        assertClaimLost(() -> lake.writer.append(lake.chunk(kept, file, CHUNK, 2 * CHUNK)));
        assertClaimLost(
                () -> lake.writer.close(new CloseImport(lake.owner, kept, Ledger.Status.FAILED, Optional.empty())));
        assertEquals(0, seenBy(lake.writer, kept).term());
        assertEquals(CHUNK, other.open(opening(kept)).checkpoint(), "what it had committed before is there, once");
    }

    @Test
    void aClaimThatWasTakenOverWhileTheSessionWasLostIsNotRegained() throws SQLException {
        UUID id = lake.open(file);
        loseSessions();
        assertEquals(ImportClaims.FIRST_TERM + 1, claimedBy(other, id));
        other.close();
        assertEquals(0, seenBy(lake.writer, id).term(), "the term has moved on");
        assertEquals(ImportClaims.FIRST_TERM + 2, claimedOnceFree(lake.writer, id));
    }

    @Test
    void aCancellationIsSeenByEveryProcess() throws SQLException {
        UUID id = lake.open(file);
        assertFalse(seenBy(lake.writer, id).cancelled());
        other.cancel(new RequestCancel(lake.owner, id));
        assertTrue(seenBy(lake.writer, id).cancelled());
        lake.writer.close(new CloseImport(lake.owner, id, Ledger.Status.CANCELLED, Optional.empty()));
        var ended = assertThrows(FaultException.class, () -> other.cancel(new RequestCancel(lake.owner, id)));
        assertEquals("import-not-running", ended.fault().code());
        var unknown = assertThrows(
                FaultException.class, () -> other.cancel(new RequestCancel(lake.owner, UUID.randomUUID())));
        assertEquals("import-unknown", unknown.fault().code());
    }

    @Test
    void anImportOfAnotherDataFolderIsRecognised() throws SQLException {
        UUID id = UUID.randomUUID();
        other.open(new OpenImport(lake.owner, id, false, List.of(), true));
        assertTrue(seenBy(other, id).sameDataFolder());
        assertFalse(seenBy(lake.writer, id).sameDataFolder());
        assertTrue(seenBy(other, lake.open(file)).sameDataFolder(), "one without a data folder is everybody's");
    }

    @Test
    void aClosedProcessClaimsNothing() throws SQLException {
        UUID id = lake.open(file);
        lake.writer.close();
        assertThrows(SQLException.class, () -> claimedBy(lake.writer, id));
    }
}
