package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportFinished;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.ingest.job.ImportLimits;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every record of a file is committed once and in order, whatever the limits and wherever an import is resumed. */
class ImportVerticleTest extends ImportTestCase {
    private static List<String> texts(List<Append> appends) {
        return appends.stream().map(AppendText::of).toList();
    }

    private List<String> importUndisturbed(ImportLimits limits) throws Exception {
        IngestModule module = start(limits);
        importFile();
        assertEquals(Status.DONE, awaitEnd().ledger().status());
        module.stop().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        List<String> texts = texts(contentAppends());
        store.appends.clear();
        store.checkpoints.clear();
        store.completeFiles.clear();
        store.lines.clear();
        return texts;
    }

    @Test
    void everyRecordOfAFileIsCommittedOrRejectedInOrder() throws Exception {
        start(SMALL);
        importFile();

        assertEquals(Status.DONE, awaitEnd().ledger().status());
        List<Append> appends = contentAppends();
        long next = 0;
        for (Append a : appends) {
            assertEquals(next, a.from());
            long held = a.observations().items().size()
                    + a.rejects().size()
                    + a.observations().fixes().stream()
                            .mapToLong(t -> t.fixes().size())
                            .sum();
            assertEquals(a.to() - a.from(), held);
            next = a.to();
        }
        assertEquals(walker.size(), next);
        FileEnd end = appends.getLast().end().orElseThrow();
        assertEquals(Map.of("locations", (long) RECORDS), end.elements());
        long rejected = appends.stream().mapToLong(a -> a.rejects().size()).sum();
        long nested = end.observations().get("activity_sample");
        assertEquals(
                walker.size() - rejected,
                end.observations().values().stream().mapToLong(n -> n).sum() - nested);
        assertEquals(2, store.indexUpdates, "one for the map and one for the days");
        assertEquals(
                List.of(0, 1, 2), store.lines.stream().map(l -> l.ordinal()).toList());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "7, 2", "100, 8", "999, 64"})
    void anyBatchSizeAndWindowGiveTheSameAppends(int batch, int window) throws Exception {
        List<String> expected = importUndisturbed(SMALL);

        assertEquals(
                expected,
                importUndisturbed(new ImportLimits(
                        batch,
                        window,
                        SMALL.recordsPerChunk(),
                        SMALL.recordsPerIndexUpdate(),
                        SMALL.linesBeforeGroups())));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void resumingFromACheckpointAppendsExactlyTheRest(int chunks) throws Exception {
        List<String> expected = importUndisturbed(SMALL);
        Promise<Void> never = Promise.promise();
        Future<Void> held = holdAfter(chunks, never.future());
        IngestModule killed = start(SMALL);
        importFile();
        held.await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);

        store.gate = Future::succeededFuture;
        assertEquals(expected, texts(appendsOfAnotherLake()));

        Future<?> stopped = killed.stop();
        never.fail(Fault.outside("database-away", "Away.").exception());
        stopped.await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void importingAgainUpdatesTheIndexEvenIfNothingIsLeftToRead() throws Exception {
        start(SMALL);
        importFile();
        awaitEnd();
        int indexUpdatesBefore = store.indexUpdates;

        importFile();

        assertEquals(Status.DONE, awaitEnd().ledger().status());
        assertEquals(indexUpdatesBefore + 2, store.indexUpdates);
    }

    /** The appends of a lake that starts over the same database after the first one was killed. */
    private List<Append> appendsOfAnotherLake() throws Exception {
        Vertx other = Vertx.vertx();
        try {
            Bus itsBus = Bus.of(other);
            var itsFinished = new LinkedBlockingQueue<ImportFinished>();
            store.answer(itsBus);
            itsBus.subscribe(IngestApi.FINISHED, itsFinished::add);
            module(other, itsBus, SMALL).start().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
            ImportFinished f = itsFinished.poll(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
            assertEquals(Status.DONE, f == null ? Status.QUEUED : f.ledger().status());
            return contentAppends();
        } finally {
            other.close().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Test
    void aSlowStorePausesReading() throws Exception {
        Promise<Void> gate = Promise.promise();
        store.gate = gate::future;
        start(SMALL);
        importFile();

        long read = -1;
        while (read != walker.read.get()) {
            read = walker.read.get();
            progress.poll(500, TimeUnit.MILLISECONDS);
            progress.poll(500, TimeUnit.MILLISECONDS);
        }
        // One chunk is being committed, the next is full.
        assertTrue(
                walker.read.get() <= 2L * SMALL.recordsPerChunk() + SMALL.recordsPerBatch(),
                "read " + walker.read.get());
        gate.complete();
        assertEquals(Status.DONE, awaitEnd().ledger().status());
    }

    @Test
    void theSameBytesAreNotReadAgain() throws Exception {
        start(SMALL);
        importFile();
        awaitEnd();
        long read = walker.read.get();
        int appends = store.appends.size();

        importFile();

        assertEquals(Status.DONE, awaitEnd().ledger().status());
        assertEquals(read, walker.read.get());
        assertEquals(appends, store.appends.size());
    }
}
