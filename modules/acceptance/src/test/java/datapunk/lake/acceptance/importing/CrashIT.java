package datapunk.lake.acceptance.importing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.Balance;
import datapunk.lake.acceptance.support.CommitGate;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.SmallChunks;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The lake is killed with -9 at arbitrary moments, and its content is the same as without a crash. */
@ExtendWith(SmallChunks.class)
@Tag("integrity")
class CrashIT {
    private static final int RECORDS = 5000;
    private static final int KILLS = 4;
    private static final long SEED = System.nanoTime();

    @TempDir
    static Path folder;

    private static Path takeout;
    private static TestDatabase calm;
    private static LakeProgram calmProgram;
    private static LakeProgram.ServingLake calmLake;
    private static JsonObject calmLedger;
    private static List<String> calmContent;
    private static List<String> empty;
    private static long millis;

    /** Runs the import once without a crash, for its result and its duration. The test of an undo kills this lake. */
    @BeforeAll
    static void importUndisturbed() {
        takeout = Takeout.zip(
                folder.resolve("takeout.zip"),
                "Takeout/Location History/Records.json",
                Takeout.records(0, RECORDS),
                "Takeout/Location History/Semantic Location History/2015/2015_JANUARY.json",
                Takeout.semantic(0, 80),
                "Takeout/Location History/Semantic Location History/2015/2015_FEBRUARY.json",
                Takeout.semantic(1, 80),
                "Takeout/Location History (Timeline)/Records.json",
                Takeout.records(RECORDS - 600, RECORDS + 900));
        calm = LakeUnderTest.newDatabase();
        calmProgram = new LakeProgram(folder.resolve("calm"), calm.url());
        calmLake = calmProgram.up();
        empty = DatabaseContent.of(calm);
        long begun = System.nanoTime();
        calmLedger = LakeUnderTest.awaitEnd(calmLake.client(), calmLake.client().startImport(List.of(takeout)));
        millis = (System.nanoTime() - begun) / 1_000_000;
        calmContent = DatabaseContent.of(calm);
        assertEquals("done", calmLedger.getString("status"));
    }

    @AfterAll
    static void forget() {
        calmProgram.close();
        calmContent = List.of();
    }

    @Test
    void anImportThatIsKilledAgainAndAgainEndsLikeAnUndisturbedOne() {
        var random = new Random(SEED);
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(folder.resolve("killed"), database.url())) {
            LakeProgram.ServingLake first = program.up();
            String id = killDuringImport(first, database, takeout);
            for (int i = 1; i < KILLS; i++) {
                LakeProgram.ServingLake next = program.up();
                if (i % 2 == 0) {
                    awaitProgress(database); // an import that never gets further is set aside
                }
                next.killAfter(random.nextLong(millis));
            }
            try (var last = LakeUnderTest.over(database, folder.resolve("killed"))) {
                JsonObject ledger = last.awaitEnd(id);

                assertEquals(Balance.of(calmLedger), Balance.of(ledger), () -> "seed " + SEED);
                assertEquals(calmContent, DatabaseContent.of(database), () -> "seed " + SEED);
                assertEquals(1, last.client.imports().size());
            }
        }
    }

    /** Starts an import, and kills the lake when some chunks are committed and the next is written but not committed. */
    private static String killDuringImport(LakeProgram.ServingLake lake, TestDatabase database, Path... files) {
        try (var gate = new CommitGate(database, 2000)) {
            String id = lake.client().startImport(List.of(files));
            gate.killWhenHeld(lake);
            assertEquals(2000, DatabaseContent.number(database, "select count(*) from fix"));
            return id;
        }
    }

    /** Waits until an import that was taken up again has got further, or has ended. */
    private static void awaitProgress(TestDatabase database) {
        Await.until(
                "the import got further",
                () -> DatabaseContent.number(
                                database,
                                "select count(*) from import i where i.status = 'done' or i.starts > 0 and i.progress <"
                                        + " (select coalesce(sum(checkpoint), 0) + count(*) from import_file"
                                        + " where import_id = i.id)")
                        > 0);
    }

    @Test
    @Tag("slow")
    void aFileDuringWhichTheLakeDiesAgainAndAgainIsSetAsideAndTheOthersGoOn() {
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(folder.resolve("aside"), database.url())) {
            Path deadly = Takeout.file(folder.resolve("deadly.json"), Takeout.records(0, RECORDS));
            Path other = Takeout.file(folder.resolve("other.json"), Takeout.records(200_000, 200_010));
            LakeProgram.ServingLake lake = program.up();
            String id;
            try (var gate = new CommitGate(database, 0)) {
                id = lake.client().startImport(List.of(deadly, other));
                gate.killWhenHeld(lake);
                for (int starts = 1; starts <= 2; starts++) {
                    gate.killWhenHeld(program.up());
                    assertEquals(starts, DatabaseContent.number(database, "select starts from import"));
                }
            }
            try (var last = program.up()) {
                JsonObject ledger = LakeUnderTest.awaitEnd(last.client(), id);
                assertEquals("done", ledger.getString("status"), ledger::encodePrettily);
                assertTrue(
                        Balance.file(ledger, "deadly.json").getString("message").contains("deadly.json was set aside"),
                        ledger::encodePrettily);
                assertEquals(10, ledger.getLong("stored"), ledger::encodePrettily);
                String again = last.client().reread(id, false, List.of());
                assertEquals(
                        RECORDS, LakeUnderTest.awaitEnd(last.client(), again).getLong("stored"));
            }
        }
    }

    @Test
    @Tag("slow")
    void aFileThatWasReplacedWhileItsImportWasInterruptedIsSaidToBeAnotherOne() throws IOException {
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(folder.resolve("replaced"), database.url())) {
            Path file = Takeout.file(folder.resolve("replaced.json"), Takeout.records(0, 2 * RECORDS));
            Path other = Takeout.file(folder.resolve("untouched.json"), Takeout.records(2 * RECORDS, 2 * RECORDS + 10));
            LakeProgram.ServingLake first = program.up();
            String id = killDuringImport(first, database, file, other);
            Files.delete(file);
            Takeout.file(file, Takeout.records(3 * RECORDS, 3 * RECORDS + 5));
            try (var second = program.up()) {
                JsonObject ledger = LakeUnderTest.awaitEnd(second.client(), id);
                JsonObject replaced = Balance.file(ledger, "replaced.json");
                assertEquals("failed", replaced.getString("status"), ledger::encodePrettily);
                assertTrue(replaced.getString("message").startsWith("This file was replaced"), ledger::encodePrettily);
                assertTrue(replaced.getLong("stored") > 0, ledger::encodePrettily);
                assertEquals(10, Balance.file(ledger, "untouched.json").getLong("stored"), ledger::encodePrettily);
                assertEquals(2, ledger.getJsonArray("files").size(), ledger::encodePrettily);
            }
        }
    }

    @Test
    @Tag("slow")
    void aFileThatIsMissingWhenItsImportIsResumedIsNamedAndItsRecordsAreKept() throws IOException {
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(folder.resolve("gone"), database.url())) {
            Path file = Takeout.file(folder.resolve("gone.json"), Takeout.records(0, 2 * RECORDS));
            Path other = Takeout.file(folder.resolve("there.json"), Takeout.records(2 * RECORDS, 2 * RECORDS + 10));
            LakeProgram.ServingLake first = program.up();
            String id = killDuringImport(first, database, file, other);
            Files.delete(file);
            try (var second = program.up()) {
                JsonObject ledger = LakeUnderTest.awaitEnd(second.client(), id);
                JsonObject gone = Balance.file(ledger, "gone.json");
                assertEquals("failed", gone.getString("status"), ledger::encodePrettily);
                assertTrue(
                        String.valueOf(gone.getString("message")).contains("This file was removed"),
                        ledger::encodePrettily);
                assertTrue(gone.getBoolean("partial"), gone::encode);
                assertTrue(gone.getLong("stored") > 0, gone::encode);
                assertEquals(10, Balance.file(ledger, "there.json").getLong("stored"), ledger::encodePrettily);
                assertEquals(ledger.getLong("stored"), second.client().summary().getLong("fixes"));
                second.client().undo(id);
                assertEquals(empty, DatabaseContent.of(database));
            }
        }
    }

    @Test
    void aKilledUndoIsDoneCompletelyOrNotAtAll() {
        String id = calmLedger.getString("id");

        Thread undoing = Thread.ofVirtual().start(() -> undo(calmLake.client(), id));
        calmLake.killAfter(new Random(SEED).nextLong(Math.max(2, millis / 4)));
        join(undoing);

        try (var second = LakeUnderTest.over(calm, folder.resolve("calm"))) {
            String status = second.client.ledger(id).getString("status");
            assertTrue(List.of("done", "undone").contains(status), status);
            second.client.undo(id);
            assertEquals(empty, DatabaseContent.of(calm), () -> "status was " + status + ", seed " + SEED);

            JsonObject again = second.loadWithoutSettling(takeout);
            assertEquals(Balance.of(calmLedger), Balance.of(again));
            assertEquals(calmContent, DatabaseContent.of(calm), () -> "seed " + SEED);
        }
    }

    private static void undo(LakeClient client, String id) {
        try {
            client.undo(id);
        } catch (LakeClientException e) {
            assertTrue(
                    e.getMessage().contains("does not answer") || e.getMessage().contains("Interrupted"));
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
