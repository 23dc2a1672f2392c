package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportFinished;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.ingest.job.ImportJobs;
import datapunk.lake.ingest.source.WalkFunction;
import datapunk.lake.model.Owner;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** One account's imports cannot keep another's from running. */
class FairImportsVerticleTest extends ImportTestCase {
    private static final Owner OTHER = new Owner(8);

    private final Semaphore stalled = new Semaphore(0);
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    /** The files of {@link #importFile} are read only once they are released. */
    private final WalkFunction stalling = (path, name, visitor) -> {
        if (name.equals("takeout.zip")) {
            stalled.release();
            released.join();
        } else {
            walker.walk(path, name, visitor);
        }
    };

    private UUID startStalled(Owner owner) throws Exception {
        var input = new IngestApi.InputPath(file, "takeout.zip", false);
        return ask(IngestApi.START, new IngestApi.StartImport(owner, List.of(input), false, true))
                .id();
    }

    @Test
    void theAdministratorHasNoLimitAndOthersCannotTellWhichImportsRun() throws Exception {
        IngestModule module = module(vertx, bus, SMALL, stalling);
        module.start().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        try {
            UUID id = startStalled(Owner.ADMINISTRATOR);
            for (int i = 0; i < ImportJobs.MAX_PER_ACCOUNT; i++) {
                startStalled(Owner.ADMINISTRATOR);
            }
            assertEquals("import-running", undo(Owner.ADMINISTRATOR, id));
            assertEquals(undo(OTHER, UUID.randomUUID()), undo(OTHER, id));
        } finally {
            released.complete(true);
            module.stop().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** The code of the refusal, or an empty string. */
    private String undo(Owner owner, UUID id) throws Exception {
        try {
            ask(IngestApi.UNDO, new IngestApi.UndoImport(owner, id));
            return "";
        } catch (FaultException e) {
            return e.fault().code();
        }
    }

    @Test
    void anImportFinishesWhileAnotherAccountRunsTwoAndHasAFullQueue() throws Exception {
        IngestModule module = module(vertx, bus, SMALL, stalling);
        module.start().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        try {
            for (int i = 0; i < ImportJobs.MAX_PER_ACCOUNT; i++) {
                startStalled(OWNER);
            }
            assertTrue(stalled.tryAcquire(2, RealLake.GUARD_SECONDS, TimeUnit.SECONDS), "two imports run at once");
            assertEquals(
                    "too-many-imports",
                    assertThrows(FaultException.class, this::importFile).fault().code());

            var input = new IngestApi.InputPath(file, "other.zip", false);
            UUID id = ask(IngestApi.START, new IngestApi.StartImport(OTHER, List.of(input), false, true))
                    .id();

            ImportFinished first = awaitEnd();
            assertEquals(id, first.ledger().id());
            assertEquals(Status.DONE, first.ledger().status());
            assertEquals(0, stalled.availablePermits(), "the spare slot is not for a third import of one account");
        } finally {
            released.complete(true);
            module.stop().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        }
    }
}
