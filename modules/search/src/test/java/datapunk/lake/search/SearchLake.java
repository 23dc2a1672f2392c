package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.PendingTexts;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.search.SearchStatus;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.trace.Tracing;
import datapunk.lake.cache.CacheConfig;
import datapunk.lake.cache.CacheModule;
import datapunk.lake.embedding.ModelHub;
import datapunk.lake.embedding.PublishedModel;
import datapunk.lake.ingest.IngestModule;
import datapunk.lake.mail.MailModule;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.monitor.MonitorModule;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;

/** The modules of one lake process, from import to search, on a real database. */
final class SearchLake implements AutoCloseable {
    private static final Duration DOCUMENTED_WAIT = Duration.ofSeconds(3);

    final TestDatabase database;
    final Path data;

    private final Vertx vertx = Vertx.vertx();
    final Bus bus;

    /** What the media module, which this lake lacks, replies about the accounts that have pending texts. */
    final Map<Owner, Future<PendingTexts>> pendingTexts = new ConcurrentHashMap<>();

    private final List<LakeModule> modules;
    private final BlockingQueue<Ledger> finished = new LinkedBlockingQueue<>();
    private SearchModule search;

    /** Until a test sets its own server, a download fails without a request. */
    ModelHub hub = new ModelHub(Map.of("HF_ENDPOINT", "none"));

    PublishedModel published = PublishedModel.MULTILINGUAL;

    SearchLake(TestDatabase database, Path data, boolean meaning) {
        this(database, data, meaning, ResultMemory.withDefaults());
    }

    SearchLake(TestDatabase database, Path data, boolean meaning, ResultMemory results) {
        bus = Bus.of(vertx, Tracing.OFF, results);
        bus.answer(
                DocumentApi.PENDING,
                account -> pendingTexts.getOrDefault(account.owner(), Future.succeededFuture(PendingTexts.NONE)));
        this.database = database;
        this.data = data;
        data.toFile().mkdirs();
        modules = List.of(
                new MonitorModule(vertx, bus),
                new StoreModule(vertx, bus, new StoreConfig(database.url(), 2, true, StoreConfig.LocalFiles.NONE)),
                new CacheModule(vertx, bus, CacheConfig.of(Map.of(), Optional.empty(), 256L << 20)),
                new IngestModule(vertx, bus, data.resolve("tmp"), () -> Long.MAX_VALUE),
                new MailModule(vertx, bus, database.url(), false));
        modules.forEach(module -> module.start().await());
        bus.subscribe(IngestApi.FINISHED, event -> finished.add(event.ledger()));
        startSearch(meaning, "");
    }

    void startSearch(boolean meaning, String model) {
        search = new SearchModule(vertx, bus, database.url(), new SearchConfig(data, meaning, model, published, hub));
        search.start().await();
    }

    /** Whatever happens until the next start is as if the process had been killed before search learned of it. */
    void stopSearch() {
        if (search != null) {
            search.stop().await();
            search = null;
        }
    }

    <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q request) {
        return bus.ask(call, request).await();
    }

    void addCallListener(Bus.CallListener listener) {
        bus.addCallListener(listener);
    }

    Owner newAccount() {
        String name = UUID.randomUUID().toString();
        return ask(
                        StoreApi.CREATE_ACCOUNT,
                        new StoreApi.CreateAccount(name, new Sha256().add(name).hex()))
                .owner();
    }

    UUID load(Owner owner, Path... files) throws InterruptedException {
        var inputs = Arrays.stream(files)
                .map(file -> new IngestApi.InputPath(file, file.getFileName().toString(), false))
                .toList();
        UUID id = ask(IngestApi.START, new IngestApi.StartImport(owner, inputs, false, false))
                .id();
        Ledger ledger = finished.take();
        while (!ledger.id().equals(id)) {
            ledger = finished.take();
        }
        assertEquals(Ledger.Status.DONE, ledger.status());
        return id;
    }

    void undo(Owner owner, UUID id) {
        ask(IngestApi.UNDO, new IngestApi.UndoImport(owner, id));
    }

    void correct(Owner owner, Correction correction) {
        ask(StoreApi.CORRECT, new StoreApi.Correct(owner, List.of(correction)));
    }

    /**
     * Searches again whenever a search has used up its wait for the index and says so, because that depends on the speed
     * of the machine. A search that gives up early, or wrongly claims to be complete, is returned as it is.
     */
    SearchResults search(Request request) {
        while (true) {
            long start = System.nanoTime();
            SearchResults results = searchOnce(request);
            if (!results.indexing() || System.nanoTime() - start < DOCUMENTED_WAIT.toNanos()) {
                return results;
            }
        }
    }

    /** Asks for the answer above a search, however long it takes. */
    Outcome answer(Request request) {
        return interpret(request).outcome();
    }

    AnswersApi.SearchAnswer interpret(Request request) {
        return ask(AnswersApi.INTERPRET, new AnswersApi.Interpret(request.build(), 0, true));
    }

    SearchResults searchOnce(Request request) {
        return ask(SearchApi.SEARCH, request.build());
    }

    List<String> titles(Request request) {
        return titles(search(request));
    }

    static List<String> titles(SearchResults results) {
        return results.hits().stream()
                .map(SearchHit::title)
                .map(SearchHit.Text::value)
                .toList();
    }

    /** Waits until nothing is pending. */
    SearchStatus settle(Owner owner) {
        return await(owner, status -> status.pending() == 0);
    }

    SearchStatus await(Owner owner, Predicate<SearchStatus> condition) {
        while (true) {
            SearchStatus status = ask(SearchApi.STATUS, new SearchApi.ReadStatus(owner));
            if (condition.test(status)) {
                return status;
            }
            vertx.timer(10).await();
        }
    }

    Path index(Owner owner) {
        return data.resolve("search").resolve(Integer.toString(owner.shard()));
    }

    long embeddings(Owner owner) throws SQLException {
        return number("select count(*) from embedding where shard_key = " + owner.shard());
    }

    long number(String query) throws SQLException {
        try (var connection = database.connect();
                var rows = connection.createStatement().executeQuery(query)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    @Override
    public void close() {
        stopSearch();
        modules.reversed().forEach(module -> module.stop().await());
        vertx.close().await();
    }
}
