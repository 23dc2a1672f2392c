package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportFinished;
import datapunk.lake.bus.ingest.IngestApi.ImportProgress;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.ingest.job.ImportLimits;
import datapunk.lake.ingest.job.RetryPolicy;
import datapunk.lake.ingest.source.WalkFunction;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.FileStores;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The whole module on the real event bus, with a store in memory. */
@ExtendWith(VertxExtension.class)
abstract class ImportTestCase {
    static final Owner OWNER = new Owner(7);
    static final int RECORDS = 2500;
    static final ImportLimits SMALL = new ImportLimits(100, 3, 500, 1_000_000, Integer.MAX_VALUE);
    private static final RetryPolicy SHORT_PAUSES = new RetryPolicy(Duration.ofMillis(1), Duration.ofMillis(5));

    @TempDir
    Path folder;

    Vertx vertx;
    Bus bus;
    final MemoryStore store = new MemoryStore();
    final ScriptedWalker walker = new ScriptedWalker(TestRecords.sequence(new Random(5), RECORDS));
    final BlockingQueue<ImportFinished> finished = new LinkedBlockingQueue<>();
    final BlockingQueue<ImportProgress> progress = new LinkedBlockingQueue<>();
    Path file;

    @BeforeEach
    void begin(Vertx given) throws Exception {
        vertx = given;
        bus = Bus.of(vertx);
        file = Files.writeString(folder.resolve("takeout.zip"), "not really");
        store.answer(bus);
        bus.subscribe(IngestApi.FINISHED, finished::add);
        bus.subscribe(IngestApi.PROGRESSED, progress::add);
    }

    IngestModule start(ImportLimits limits) throws Exception {
        IngestModule module = module(vertx, bus, limits);
        module.start().await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        return module;
    }

    IngestModule module(Vertx itsVertx, Bus itsBus, ImportLimits limits) {
        return module(itsVertx, itsBus, limits, walker);
    }

    IngestModule module(Vertx itsVertx, Bus itsBus, ImportLimits limits, WalkFunction walk) {
        var config = new IngestConfig(
                limits,
                SHORT_PAUSES,
                FileStores.temporary(RealLake.TEMPORARY_FILES),
                () -> Long.MAX_VALUE,
                Duration.ofSeconds(2),
                FormatReaders.standard(),
                Clock.systemUTC(),
                true,
                true,
                false);
        return new IngestModule(
                itsVertx, itsBus, config, walk, () -> cell -> new Locality("", "", "", "", "", "town" + cell % 7));
    }

    <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q question) throws Exception {
        return bus.ask(call, question).await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
    }

    UUID importFile() throws Exception {
        return ask(
                        IngestApi.START,
                        new IngestApi.StartImport(
                                OWNER, List.of(new IngestApi.InputPath(file, "takeout.zip", false)), false, true))
                .id();
    }

    ImportFinished awaitEnd() throws Exception {
        ImportFinished f = finished.poll(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        assertTrue(f != null, "the import did not end");
        return f;
    }

    /** The appends of the content with the records. */
    List<Append> contentAppends() {
        UUID content = store.lines.stream()
                .filter(l -> l.path().endsWith("Records.json"))
                .findFirst()
                .orElseThrow()
                .file();
        return store.appends.stream().filter(a -> a.file().equals(content)).toList();
    }

    /**
     * Accepts this many chunks and holds the next one back.
     *
     * @param gate lets it go on
     * @return done when the next one waits
     */
    Future<Void> holdAfter(int chunks, Future<Void> gate) {
        Promise<Void> held = Promise.promise();
        store.gate = () -> {
            if (store.appends.size() < chunks) {
                return Future.succeededFuture();
            }
            held.tryComplete();
            return gate;
        };
        return held.future();
    }
}
