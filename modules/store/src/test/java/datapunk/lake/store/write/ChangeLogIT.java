package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.CatchUp;
import datapunk.lake.bus.store.StoreApi.CaughtUp;
import datapunk.lake.bus.store.StoreApi.DatabaseLoad;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.change.ChangeLog;
import datapunk.lake.store.query.KnownLake;
import datapunk.lake.store.write.TestLake.TestFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The change log and the publishing of changes, with two stores on one real database. */
@Tag("integrity")
class ChangeLogIT {
    private static final int MAX_TRIES = 60;

    private final TestLake lake = new TestLake();
    private final TestFile file = new TestFile("changes", SeededObservations.of(new Random(11), 300));
    private final StoreProcess one = new StoreProcess();
    private final StoreProcess other = new StoreProcess();

    /** The store of one process, and the changes it publishes. */
    private static final class StoreProcess {
        final Vertx vertx = Vertx.vertx();
        final Bus bus = Bus.of(vertx);
        final BlockingQueue<Change> changes = new LinkedBlockingQueue<>();
        final BlockingQueue<DatabaseLoad> loads = new LinkedBlockingQueue<>();

        void start() throws Exception {
            bus.subscribe(StoreApi.CHANGED, changes::add);
            bus.subscribe(StoreApi.LOAD_MEASURED, loads::add);
            bus.answer(MonitorApi.REPORT, report -> Future.succeededFuture(Done.DONE));
            got(new StoreModule(vertx, bus, new StoreConfig(TestLake.URL, 2, true, StoreConfig.LocalFiles.NONE))
                    .start());
        }

        /** Reads the change log; when the database is too slow it tries again, as the cache does. */
        CaughtUp catchUp(TestLake lake, long known) throws Exception {
            for (int tries = 1; ; tries++) {
                try {
                    return got(bus.ask(StoreApi.CATCH_UP, new CatchUp(Map.of(lake.owner, known))));
                } catch (ExecutionException e) {
                    assertTrue(tries < MAX_TRIES, e::toString);
                }
            }
        }

        Change next() throws Exception {
            Change change = changes.poll(KnownLake.GUARD_SECONDS, TimeUnit.SECONDS);
            assertTrue(change != null, "nothing was published");
            return change;
        }
    }

    private static <T> T got(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(KnownLake.GUARD_SECONDS, TimeUnit.SECONDS);
    }

    @AfterEach
    void close() throws Exception {
        got(one.vertx.close());
        got(other.vertx.close());
        lake.close();
    }

    @Test
    void everyCommitWritesOneRowThatSaysWhatItChanged() throws Exception {
        UUID id = lake.open(file);
        lake.append(id, file, 100, 100);
        var chunk = lake.chunk(id, file, 100, 200);
        Change change = lake.writer.append(chunk).change().orElseThrow();
        String row = " from change where shard_key = " + lake.owner.shard() + " and gen = " + change.generation();
        assertEquals("2", lake.text("select count(*) from change where shard_key = " + lake.owner.shard()));
        assertEquals(
                change.days().length + " " + change.cells().length,
                lake.text("select cardinality(days) || ' ' || cardinality(cells)" + row));
        lake.load(file, 1000);
        long rows = Long.parseLong(lake.text("select count(*) from change where shard_key = " + lake.owner.shard()));
        assertEquals(change.generation() - 1 + rows - 1, generation(), "generations follow each other");
    }

    @Test
    void theLogSaysWhichKindsOfObservationsACommitChanged() throws Exception {
        one.start();
        lake.load(new TestFile("begun", SeededObservations.of(new Random(12), 50)), 50);
        long begun = one.catchUp(lake, 0).missed().getFirst().generation();
        var visit = new Item(
                new UUID(0, 1),
                new UUID(0, 2),
                Feed.measured("test.visits"),
                ObservationKind.STAY,
                Span.between(86_400_000L, 86_500_000L),
                Optional.empty(),
                Texts.NONE,
                "{}",
                Optional.empty(),
                0);
        List<Observation> fixes = SeededObservations.of(new Random(14), 60).stream()
                .filter(Fix.class::isInstance)
                .toList();
        UUID stays = lake.load(new TestFile("stays", List.of(visit)), 10);
        UUID points = lake.load(new TestFile("points", fixes), 100);
        lake.undo(stays);
        lake.undo(points);
        Set<ObservationKind> stay = Set.of(ObservationKind.STAY);
        Set<ObservationKind> fix = Set.of(ObservationKind.FIX);
        Set<ObservationKind> derived = Set.of(ObservationKind.STAY, ObservationKind.MOVE);
        assertEquals(List.of(stay, fix, derived, stay, fix, derived), kindsSince(begun));

        setKinds(begun + 1, "null");
        setKinds(begun + 2, "'{fix,one_of_a_later_version}'");
        assertEquals(List.of(Change.ALL_KINDS, Change.ALL_KINDS, derived, stay, fix, derived), kindsSince(begun));
    }

    private List<Set<ObservationKind>> kindsSince(long generation) throws Exception {
        return one.catchUp(lake, generation).missed().getFirst().changes().stream()
                .map(Change::kinds)
                .toList();
    }

    private void setKinds(long generation, String kinds) throws Exception {
        lake.text("with x as (update change set kinds = " + kinds + " where shard_key = " + lake.owner.shard()
                + " and gen = " + generation + " returning 1) select count(*) from x");
    }

    private long generation() throws Exception {
        return Long.parseLong(lake.text("select gen from generation where shard_key = " + lake.owner.shard()));
    }

    /** Such items cannot be imported any more, but an older lake may hold them. */
    @Test
    void aVisitFromTheFirstYearToTheLastIsOneSmallRowAndCanBeUndone() throws Exception {
        List<String> before = lake.content();
        var ages = new Item(
                new UUID(0, 1),
                new UUID(0, 2),
                Feed.measured("test.visits"),
                ObservationKind.STAY,
                Span.between(-62_135_596_800_000L, 253_402_214_400_000L),
                Optional.empty(),
                Texts.NONE,
                "{}",
                Optional.empty(),
                0);
        String largest = "select max(cardinality(days)) from change where shard_key = " + lake.owner.shard();

        UUID id = lake.load(new TestFile("ages", List.of(ages)), 10);
        assertEquals("1", lake.text(largest), "only the day that stands for the overview of the whole life");
        assertEquals(1, lake.undo(id));

        assertEquals("0", lake.text(largest));
        assertEquals(before, lake.content());
    }

    @Test
    void onlyTheLatestChangesAreKept() throws Exception {
        lake.load(file, 150);
        lake.text("with x as (insert into change select shard_key, gen - n, at, true, '{}', '{}' from change,"
                + " generate_series(1, 600) n where shard_key = " + lake.owner.shard()
                + " and gen = (select min(gen) from change where shard_key = " + lake.owner.shard()
                + ") returning 1) select count(*) from x");
        lake.undo(lake.load(new TestFile("more", SeededObservations.of(new Random(12), 50)), 100));
        long kept = Long.parseLong(lake.text("select count(*) from change where shard_key = " + lake.owner.shard()));
        assertTrue(kept <= ChangeLog.KEPT_CHANGES, kept + " rows");
    }

    @Test
    void bothProcessesPublishEveryCommitInOrder() throws Exception {
        one.start();
        other.start();
        lake.load(file, 1000);
        long begun = one.catchUp(lake, 0).missed().getFirst().generation();
        assertEquals(begun, other.catchUp(lake, 0).missed().getFirst().generation());
        StoreProcess[] both = {one, other};
        for (int i = 1; i <= 6; i++) {
            commit(both[i % 2], i);
        }
        for (StoreProcess process : both) {
            for (int i = 1; i <= 6; i++) {
                Change change = process.next();
                assertEquals(begun + i, change.generation());
                assertFalse(change.isEverything());
            }
        }
        assertArrayEquals(
                one.catchUp(lake, begun).missed().getFirst().changes().getLast().days(),
                other.catchUp(lake, 0).missed().getFirst().changes().getLast().days());
    }

    /** Appends a few observations of a new file through a process. */
    private void commit(StoreProcess process, int seed) throws Exception {
        var part = new TestFile("part " + seed, SeededObservations.of(new Random(100 + seed), 20));
        UUID id = UUID.randomUUID();
        got(process.bus.ask(StoreWriteApi.OPEN_IMPORT, new OpenImport(lake.owner, id, false, List.of(), true)));
        got(process.bus.ask(
                StoreWriteApi.OPEN_FILE,
                new OpenFile(lake.owner, id, 0, part.id(), part.name(), new ReaderVersion("test", 1, 1), -1, "")));
        got(process.bus.ask(StoreWriteApi.APPEND, lake.chunk(id, part, 0, 20)));
    }

    @Test
    void missedChangesArePublishedBeforeTheAnswer() throws Exception {
        one.start();
        lake.load(file, 1000);
        long begun = one.catchUp(lake, 0).missed().getFirst().generation();
        lake.load(new TestFile("elsewhere", SeededObservations.of(new Random(13), 60)), 20);
        long now = one.catchUp(lake, begun).missed().getFirst().generation();
        for (long g = begun + 1; g <= now; g++) {
            assertEquals(g, one.next().generation());
        }
        assertTrue(now > begun);
    }

    @Test
    void prefetchingDoesNotDelayQuestionsAndTheLoadIsPublished() throws Exception {
        one.start();
        lake.load(file, 1000);
        var question = new Question.Summary(lake.owner);
        assertEquals(
                got(one.bus.ask(StoreApi.ANSWER, question)).body().size(),
                got(one.bus.ask(StoreApi.PREFETCH, question)).body().size());
        DatabaseLoad databaseLoad = one.loads.poll(KnownLake.GUARD_SECONDS, TimeUnit.SECONDS);
        assertTrue(databaseLoad != null && databaseLoad.busyShare() <= 1);
    }
}
