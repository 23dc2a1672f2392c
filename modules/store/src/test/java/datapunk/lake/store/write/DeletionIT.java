package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.StoreApi.Correct;
import datapunk.lake.bus.store.StoreApi.TakeBack;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.bus.store.removal.deletion.DeletionReport;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.ConfirmStay;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.correction.Correction.HideStay;
import datapunk.lake.store.day.DeletedTime;
import datapunk.lake.store.write.StoreWriter.Corrected;
import datapunk.lake.store.write.TestLake.TestFile;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a person deletes for good is gone, and no import brings it back. */
@Tag("integrity")
class DeletionIT {
    private static final long START = 1_577_836_800_000L;
    private static final DeletedTime TIME = new DeletedTime(START + Fix.DAY / 4 + 10_000, START + 3 * Fix.DAY + 7_000);
    private static final Delete DELETE = new Delete(TIME.start(), TIME.end());

    private static List<TestFile> files(int seed) {
        var random = new Random(seed);
        List<TestFile> files = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            files.add(new TestFile("file " + i, SeededObservations.of(random, 300)));
        }
        return files;
    }

    private static boolean isDeleted(Observation observation) {
        return switch (observation) {
            case Fix fix -> TIME.contains(fix.time());
            case Item item -> DeletedTime.KINDS.contains(item.kind()) && TIME.takes(item.span());
            default -> false;
        };
    }

    private static Corrected delete(TestLake lake) throws SQLException {
        Corrected deletion = lake.writer.correct(new Correct(lake.owner, List.of(DELETE)));
        lake.writer.updateIndex(new UpdateIndex(lake.owner, true));
        return deletion;
    }

    /** What is stored and shown, without who states it. */
    private static List<String> observations(TestLake lake) throws SQLException {
        return lake.content().stream()
                .filter(line -> !line.startsWith("support ") && !line.startsWith("reading "))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theLakeIsAsIfItHadNeverBeenStatedWhetherDeletedBeforeTheImportOrAfterIt(int seed) throws SQLException {
        try (var before = new TestLake();
                var after = new TestLake();
                var never = new TestLake()) {
            delete(before);
            delete(never);
            for (TestFile file : files(seed)) {
                before.load(file, 70);
                after.load(file, 70);
                List<Observation> rest =
                        file.observations().stream().filter(o -> !isDeleted(o)).toList();
                assertTrue(rest.size() < file.observations().size());
                never.load(new TestFile(file.name(), rest), 70);
            }
            delete(after);
            assertEquals(observations(never), observations(before));
            assertEquals(observations(never), observations(after));
        }
    }

    @Test
    void aLaterImportOfTheSameFileCountsWhatWasDeleted() throws SQLException {
        TestFile file = files(4).getFirst();
        long deleted =
                file.observations().stream().filter(DeletionIT::isDeleted).count();
        var again = new TestFile("the same in another file", file.observations());
        try (var lake = new TestLake()) {
            lake.load(file, 70);
            DeletionReport gone = delete(lake).deleted().orElseThrow();
            assertTrue(gone.observations() > 0 && gone.observations() <= deleted, gone::toString);
            assertEquals(List.of(), gone.originals());
            List<String> left = observations(lake);
            Counts counts = lake.append(lake.open(again), again, 70, Long.MAX_VALUE);
            assertEquals(deleted, counts.rejected());
            assertEquals(0, counts.stored());
            assertEquals(left, observations(lake));
            lake.load(file, 70);
            assertEquals(
                    String.valueOf(gone.observations()),
                    lake.text("select deleted from import_file where shard_key = " + lake.owner.shard()
                            + " and status = 'done' and deleted > 0 and path = '" + file.name() + "'"));
        }
    }

    @Test
    void whoTakesADeletionBackGetsEverythingWithTheNextImport() throws SQLException {
        TestFile file = files(5).getFirst();
        try (var lake = new TestLake();
                var whole = new TestLake()) {
            whole.load(file, 70);
            lake.load(file, 70);
            Corrected deletion = delete(lake);
            lake.writer.takeBack(new TakeBack(lake.owner, deletion.ids().getFirst()));
            lake.load(file, 70);
            assertEquals(observations(whole), observations(lake));
        }
    }

    @Test
    void aDeletionDuringAnImportCanBeTakenBackToo() throws SQLException {
        TestFile file = files(8).getFirst();
        try (var lake = new TestLake();
                var whole = new TestLake()) {
            whole.load(file, 70);
            UUID id = lake.open(file);
            lake.append(id, file, 70, 150);
            Corrected deletion = delete(lake);
            lake.append(id, file, 70, Long.MAX_VALUE);
            lake.writer.close(new CloseImport(lake.owner, id, Ledger.Status.DONE, Optional.empty()));
            lake.writer.takeBack(new TakeBack(lake.owner, deletion.ids().getFirst()));
            lake.load(file, 70);
            assertEquals(observations(whole), observations(lake));
        }
    }

    @Test
    void filesThatSayNothingAboutThatTimeAreNotBlamed() throws SQLException {
        try (var lake = new TestLake()) {
            Observation inside = fix(TIME.start() + 5_000);
            Observation before = fix(TIME.start() - 5_000);
            lake.load(new TestFile("says it", List.of(inside)), 70);
            lake.load(new TestFile("says nothing", List.of(before)), 70);
            assertEquals(1, delete(lake).deleted().orElseThrow().observations());
            assertEquals(
                    "1",
                    lake.text("select count(*) from reading where deleted > 0 and shard_key = " + lake.owner.shard()));
        }
    }

    private static Observation fix(long time) {
        int none = Fix.ScaledMeasurements.NONE;
        return new Fix(
                Feed.measured("test.one"),
                time,
                134_000_000,
                525_000_000,
                0,
                new Fix.ScaledMeasurements(1000, none, none, none, none),
                0,
                0,
                ActivitySamples.NONE,
                null,
                0,
                0);
    }

    @Test
    void nothingComesBackWithAnImportThatRunsMeanwhile() throws Exception {
        List<TestFile> files = files(6);
        try (var lake = new TestLake();
                var expected = new TestLake();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            delete(expected);
            List<Callable<Object>> tasks = new ArrayList<>();
            for (TestFile file : files) {
                expected.load(file, 70);
                tasks.add(() -> lake.load(file, 11));
            }
            tasks.add(1, () -> delete(lake));
            for (var done : threads.invokeAll(tasks)) {
                done.get();
            }
            assertEquals(observations(expected), observations(lake));
        }
    }

    @Test
    void whatThePersonSaidAboutThatTimeIsGoneToo() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(files(7).getFirst(), 70);
            var inside = new ConfirmStay(TIME.start() + 1000, TIME.start() + 900_000, 134_000_000, 525_000_000);
            lake.writer.correct(new Correct(lake.owner, List.of(inside, new HideStay(TIME.end() + 1000))));
            delete(lake);
            assertEquals(
                    "delete hide-stay",
                    lake.text("select string_agg(value ->> 'kind', ' ' order by value ->> 'kind') from correction"
                            + " where shard_key = " + lake.owner.shard()));
        }
    }

    @Test
    void aRejectedRecordOfThatTimeStaysCountedButSaysNothingMore() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(files(9).getFirst(), 70);
            String own = " where shard_key = " + lake.owner.shard();
            for (long time : List.of(TIME.start() + 1000, TIME.end() + 1000)) {
                lake.text("insert into quarantine select shard_key, id, " + time
                        + ", 'longitude-out-of-range', '', 0, 'time="
                        + Instant.ofEpochMilli(time) + " latitude=1 longitude=999' from reading" + own
                        + " returning reason");
            }
            delete(lake);
            assertEquals(
                    "2 1", lake.text("select count(*) || ' ' || count(nullif(fragment, '')) from quarantine" + own));
        }
    }

    @Test
    void aDeletionIsSentAlone() {
        List<Correction> both = List.of(DELETE, new HideStay(START));
        try (var lake = new TestLake()) {
            assertThrows(FaultException.class, () -> lake.writer.correct(new Correct(lake.owner, both)));
        }
    }
}
