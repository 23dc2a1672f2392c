package datapunk.lake.indexes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.IndexInfo;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.indexes.IndexJob.State;
import datapunk.lake.bus.indexes.IndexesApi;
import datapunk.lake.bus.indexes.IndexesApi.Overview;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.PendingTexts;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.ingest.IngestModule;
import datapunk.lake.model.Owner;
import datapunk.lake.monitor.MonitorModule;
import datapunk.lake.pg.Database;
import datapunk.lake.search.SearchConfig;
import datapunk.lake.search.SearchModule;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestHome;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The modules of one lake process, from import to index management, on a real database. */
final class IndexLake {
    /** An account number without an account, for rows that only fill a table. */
    static final int FILLER = 999;

    private static @Nullable IndexLake shared;

    final TestDatabase database;
    final Path data;
    final Vertx vertx = Vertx.vertx();
    final Bus bus = Bus.of(vertx);
    final Owner owner;

    /** How far the clock of index management is ahead. */
    volatile Duration ahead = Duration.ZERO;

    private final List<LakeModule> modules;
    private final BlockingQueue<Ledger> finished = new LinkedBlockingQueue<>();

    IndexLake(TestDatabase database) throws IOException {
        this.database = database;
        data = Files.createTempDirectory(TestHome.ofThisJvm(), "indexes");
        modules = List.of(
                new MonitorModule(vertx, bus),
                new StoreModule(vertx, bus, new StoreConfig(database.url(), 2, true, StoreConfig.LocalFiles.NONE)),
                new IngestModule(vertx, bus, data.resolve("tmp"), () -> Long.MAX_VALUE),
                new SearchModule(vertx, bus, database.url(), new SearchConfig(data, false, "", Map.of())),
                new IndexesModule(
                        vertx, bus, database.url(), () -> Instant.now().plus(ahead)));
        bus.answer(DocumentApi.PENDING, _ -> Future.succeededFuture(PendingTexts.NONE));
        modules.forEach(module -> module.start().await());
        bus.subscribe(IngestApi.FINISHED, event -> finished.add(event.ledger()));
        owner = ask(StoreApi.CREATE_ACCOUNT, new StoreApi.CreateAccount("owner", "0".repeat(64)))
                .owner();
    }

    /** A lake with two overlapping tracks and an email. Each test leaves it intact. */
    static synchronized IndexLake shared() {
        if (shared == null) {
            try {
                shared = new IndexLake(
                        TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))));
                shared.load("a.gpx", track(0, 3000));
                shared.load("b.gpx", track(2000, 4000));
                shared.load(
                        "a.eml",
                        "From: ann@example.org\nDate: Fri, 1 May 2020 09:00:00 +0000\nSubject: tulips\n\nText\n");
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        return shared;
    }

    /** A point every half hour, on the way east from Berlin. */
    static String track(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> "<trkpt lat='52.52' lon='%s'><time>%s</time></trkpt>"
                        .formatted(13.4 + i / 8192.0, Instant.ofEpochSecond(1_577_836_800L + i * 1800L)))
                .collect(Collectors.joining(
                        "",
                        "<gpx version='1.1' xmlns='http://www.topografix.com/GPX/1/1'><trk><trkseg>",
                        "</trkseg></trk></gpx>"));
    }

    UUID load(String name, String content) throws IOException, InterruptedException {
        var input = new IngestApi.InputPath(Files.writeString(data.resolve(name), content), name, false);
        ask(IngestApi.START, new IngestApi.StartImport(owner, List.of(input), false, false));
        Ledger ledger = finished.take();
        assertEquals(Ledger.Status.DONE, ledger.status());
        return ledger.id();
    }

    <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q request) {
        return bus.ask(call, request).await();
    }

    Overview overview() {
        return ask(IndexesApi.LIST, new IndexesApi.ListIndexes());
    }

    IndexInfo index(String name) {
        return overview().indexes().stream()
                .filter(index -> index.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    IndexJob start(Action action, String... indexes) {
        return ask(IndexesApi.START, new IndexesApi.StartJob(action, List.of(indexes)));
    }

    /** The fault with which a job is refused. */
    Fault refusal(Action action, String... indexes) {
        return assertThrows(FaultException.class, () -> start(action, indexes)).fault();
    }

    IndexJob await(IndexJob job, Predicate<IndexJob> condition) {
        return until(() -> ask(IndexesApi.READ_JOB, new IndexesApi.JobId(job.id())), condition);
    }

    <T> T until(Supplier<T> read, Predicate<T> condition) {
        T value = read.get();
        while (!condition.test(value)) {
            vertx.timer(10).await();
            value = read.get();
        }
        return value;
    }

    IndexJob awaitEnd(IndexJob job) {
        return await(job, latest -> latest.state() != State.RUNNING);
    }

    /** Runs a job that must succeed. */
    IndexJob.Result run(Action action, String... indexes) {
        IndexJob job = awaitEnd(start(action, indexes));
        assertEquals(State.DONE, job.state(), job.error());
        return job.result();
    }

    /** What a check finds, including notes. */
    List<String> check(String... indexes) {
        return names(run(Action.CHECK, indexes).findings());
    }

    /** The advice on the indexes whose names match. Other tests leave bloat in others. */
    List<Finding> advice(String names) {
        return run(Action.ADVISE).findings().stream()
                .filter(finding -> finding.index().matches(names))
                .toList();
    }

    /** Runs the job that a finding suggests. */
    IndexJob.Result fix(Finding finding) {
        return run(finding.fix().orElseThrow(), finding.index());
    }

    static List<String> names(List<Finding> findings) {
        return findings.stream()
                .map(finding -> (finding.code() + " " + finding.index()).strip())
                .toList();
    }

    /** Runs statements, and returns the first value of the last one, if it has one. */
    String sql(String... statements) {
        return sql(database, statements);
    }

    static String sql(TestDatabase database, String... statements) {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            String value = "";
            for (String sql : statements) {
                if (statement.execute(sql)) {
                    ResultSet rows = statement.getResultSet();
                    value = rows.next() ? rows.getString(1) : "";
                }
            }
            return value;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** An insert of this many items with a time and a position. */
    static String items(int count) {
        return """
                insert into item (shard_key, stream, t, id, payload, geom, stated)
                select %d, 1, to_timestamp(n * 600), gen_random_uuid(), gen_random_uuid(),
                       st_setsrid(case when n %% 100 = 0 then 'POINT EMPTY' else st_point(random() * 90, random() * 80) end, 4326), 1
                from generate_series(1, %d) n""".formatted(FILLER, count);
    }

    /** An insert of this many imported files. */
    static String files(int count) {
        return """
                insert into import_file (shard_key, import_id, ordinal, reading_id, content, path, format, status)
                select %d, gen_random_uuid(), n, gen_random_uuid(), gen_random_uuid(), 'a.jpg', 'jpeg', 'done'
                from generate_series(1, %d) n""".formatted(FILLER, count);
    }

    void removeFiller() {
        for (String table : List.of("item", "import_file", "stay", "outlier")) {
            sql("delete from " + table + " where shard_key = " + FILLER);
        }
    }

    void close() {
        modules.reversed().forEach(module -> module.stop().await());
        vertx.close().await();
    }
}
