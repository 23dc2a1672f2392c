package datapunk.lake.ingest;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportFinished;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.ingest.job.ImportLimits;
import datapunk.lake.ingest.job.RetryPolicy;
import datapunk.lake.ingest.source.WalkFunction;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.FileStores;
import datapunk.lake.pg.Database;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Store and ingest over a real database, as in one process. Tests can kill it and start another one. */
final class RealLake implements AutoCloseable {
    /** Longest wait of a test; it is only reached when something is broken. */
    static final int GUARD_SECONDS = TimeLimits.scale(300);

    static final Owner OWNER = new Owner(1);
    static final Path TEMPORARY_FILES = Path.of("target", "lake-tmp");
    private static final ImportLimits SMALL = new ImportLimits(250, 4, 2000, 5000, 1);
    private static final List<String> TABLES = List.of(
            "block",
            "support",
            "cell_month",
            "pyramid",
            "item",
            "item_day",
            "series",
            "quarantine",
            "reading",
            "pending",
            "device");
    private final Vertx vertx = Vertx.vertx();
    final Bus bus = Bus.of(vertx);
    final BlockingQueue<ImportFinished> finished = new LinkedBlockingQueue<>();
    final BlockingQueue<MonitorApi.Report> reports = new LinkedBlockingQueue<>();
    private final StoreModule store;
    private final IngestModule ingest;

    RealLake(TestDatabase database) throws Exception {
        this(database, FormatReaders.standard(), Clock.systemUTC());
    }

    /** A lake of another version or at another time. */
    RealLake(TestDatabase database, FormatReaders readers, Clock clock) throws Exception {
        this(database, readers, clock, new FileWalker(readers)::walk);
    }

    /** The same with its own way to read files. */
    RealLake(TestDatabase database, FormatReaders readers, Clock clock, WalkFunction walkFunction) throws Exception {
        this(database, readers, clock, walkFunction, true);
    }

    /** The same with secret masking on or off. */
    RealLake(TestDatabase database, FormatReaders readers, Clock clock, WalkFunction walkFunction, boolean mask)
            throws Exception {
        this(database, config(SMALL, readers, clock, mask), walkFunction);
    }

    /** A lake that reads diaries with this version of their reader, and commits after every 400 lines. */
    static RealLake forShortDiaries(TestDatabase database, int version) throws Exception {
        FormatReaders readers = DiaryReader.readers(version);
        var limits = new ImportLimits(100, 4, 400, 5000, 1);
        return new RealLake(database, config(limits, readers, Clock.systemUTC(), true), new FileWalker(readers)::walk);
    }

    /** A lake that corrects earlier imports by itself, and commits after every 400 lines. */
    static RealLake correcting(TestDatabase database, FormatReaders readers, WalkFunction walkFunction)
            throws Exception {
        var limits = new ImportLimits(100, 4, 400, 5000, 1);
        return new RealLake(database, config(limits, readers, Clock.systemUTC(), true, true), walkFunction);
    }

    /** A lake with other limits. */
    RealLake(TestDatabase database, ImportLimits limits, WalkFunction walkFunction) throws Exception {
        this(database, config(limits, FormatReaders.standard(), Clock.systemUTC(), true), walkFunction);
    }

    private RealLake(TestDatabase database, IngestConfig config, WalkFunction walkFunction) throws Exception {
        bus.subscribe(IngestApi.FINISHED, finished::add);
        bus.answer(MonitorApi.REPORT, report -> {
            reports.add(report);
            return Future.succeededFuture(Done.DONE);
        });
        store = new StoreModule(vertx, bus, new StoreConfig(database.url(), 4, false, StoreConfig.LocalFiles.NONE));
        store.start().await(GUARD_SECONDS, TimeUnit.SECONDS);
        ingest = new IngestModule(vertx, bus, config, walkFunction, () -> Gazetteer.load()::localityOfCell);
        ingest.start().await(GUARD_SECONDS, TimeUnit.SECONDS);
    }

    /** A new database with the current schema. */
    static TestDatabase newDatabase() {
        return TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url())));
    }

    private static IngestConfig config(ImportLimits limits, FormatReaders readers, Clock clock, boolean mask) {
        return config(limits, readers, clock, mask, false);
    }

    private static IngestConfig config(
            ImportLimits limits, FormatReaders readers, Clock clock, boolean mask, boolean corrects) {
        return new IngestConfig(
                limits,
                RetryPolicy.DEFAULT,
                FileStores.temporary(TEMPORARY_FILES),
                () -> Long.MAX_VALUE,
                Duration.ofMillis(corrects ? 50 : 400),
                readers,
                clock,
                mask,
                true,
                corrects);
    }

    <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q question) throws Exception {
        return bus.ask(call, question).await(GUARD_SECONDS, TimeUnit.SECONDS);
    }

    UUID startImport(Path... files) throws Exception {
        var given = new ArrayList<IngestApi.InputPath>();
        for (Path file : files) {
            given.add(new IngestApi.InputPath(file, file.getFileName().toString(), false));
        }
        return ask(IngestApi.START, new IngestApi.StartImport(OWNER, given, false, true))
                .id();
    }

    Ledger load(Path... files) throws Exception {
        startImport(files);
        return awaitEnd();
    }

    Ledger awaitEnd() throws Exception {
        ImportFinished end = finished.poll(GUARD_SECONDS, TimeUnit.SECONDS);
        if (end == null) {
            throw new AssertionError("the import did not end");
        }
        return end.ledger();
    }

    /** Hashes of all tables that must be equal when two lakes have the same data, one line for each. */
    static List<String> tableHashes(TestDatabase database) throws SQLException {
        var rows = new LinkedHashMap<String, String>();
        TABLES.forEach(table -> rows.put(table, "select md5(to_jsonb(whole)::text) from " + table + " whole"));
        return hash(database, rows);
    }

    /**
     * Hashes of what two lakes must have in common when they hold the same readings, whichever ids these have. The
     * readings are named by their contents.
     */
    static List<String> readingHashes(TestDatabase database) throws SQLException {
        var rows = new LinkedHashMap<String, String>();
        for (String table :
                List.of("block", "item", "item_day", "series", "cell_month", "pyramid", "pending", "device")) {
            rows.put(table, "select to_jsonb(whole)::text from " + table + " whole");
        }
        rows.put(
                "support",
                "select (to_jsonb(whole) - 'reading_id')::text || r.content from support whole join reading r on r.id = whole.reading_id");
        rows.put(
                "quarantine",
                "select (to_jsonb(whole) - 'reading_id')::text || r.content from quarantine whole join reading r on r.id = whole.reading_id");
        rows.put(
                "reading",
                "select concat_ws(' ', content, format, reader_version, complete, partial, records, rejected, observations)"
                        + " from reading where records > 0");
        return hash(database, rows);
    }

    /** Returns a line for each query with its name, its number of rows and their hash. */
    private static List<String> hash(TestDatabase database, Map<String, String> queries) throws SQLException {
        var lines = new StringJoiner(", ", "select concat_ws(chr(10), ", ")");
        queries.forEach((name, query) -> lines.add(
                "(select '" + name + " ' || count(*) || ' ' || coalesce(md5(string_agg(x, '' order by x)), '') from ("
                        + query + ") y(x))"));
        return database.queryText(lines.toString()).lines().toList();
    }

    /** Ends the process as abruptly as a test can: the store closes under a running import. */
    void kill() throws Exception {
        closeConnections();
        vertx.close().await(GUARD_SECONDS, TimeUnit.SECONDS);
    }

    private void closeConnections() throws Exception {
        store.stop().transform(_ -> Future.succeededFuture(Done.DONE)).await(GUARD_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws Exception {
        ingest.stop().await(GUARD_SECONDS, TimeUnit.SECONDS);
        closeConnections();
        vertx.close().await(GUARD_SECONDS, TimeUnit.SECONDS);
    }
}
