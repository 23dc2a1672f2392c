package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.search.ImmichSearchApi;
import datapunk.lake.bus.search.MatchApi;
import datapunk.lake.bus.search.PeopleApi;
import datapunk.lake.bus.search.QuotesApi;
import datapunk.lake.bus.search.QuotesApi.Quotes;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.search.SearchStatus;
import datapunk.lake.embedding.PublishedModel;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.Accounts.Account;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.models.ModelChoice;
import datapunk.lake.search.people.PeopleRoster;
import datapunk.lake.search.people.VisibleRecords;
import datapunk.lake.search.query.CallerRecords;
import datapunk.lake.search.query.Requests;
import datapunk.lake.search.query.Search;
import datapunk.lake.search.quote.QuoteFinder;
import datapunk.lake.search.selection.ItemSelector;
import datapunk.lake.search.vector.Embedder;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Answers {@link SearchApi}, {@link QuotesApi}, {@link MatchApi} and {@link PeopleApi} on a few threads, and reports its health. */
final class SearchVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(SearchVerticle.class.getName());
    private static final int THREADS = 4;
    private static final long REPORT_MILLIS = 5_000;

    private final Bus bus;
    private final Accounts accounts;
    private final ModelChoice choice;
    private final Consumer<Owner> updateIndex;
    private final Consumer<Owner> updateEmbeddings;
    private final RequestThreads threads = new RequestThreads("search", THREADS);
    /** Searches that need a model that is loading wait here, so that they hold up no others. */
    private final RequestThreads waiting = new RequestThreads("search-waiting", 1);
    /** Quotes have their own threads, so that no search waits for them. */
    private final RequestThreads quoting = new RequestThreads("search-quotes", 2);

    private interface Work<T> {
        T run(Account account) throws IOException;
    }

    private interface PeopleQuery<T> {
        T run(PeopleRoster roster, VisibleRecords records) throws IOException;
    }

    SearchVerticle(
            Bus bus,
            Accounts accounts,
            ModelChoice choice,
            Consumer<Owner> updateIndex,
            Consumer<Owner> updateEmbeddings) {
        this.bus = bus;
        this.accounts = accounts;
        this.choice = choice;
        this.updateIndex = updateIndex;
        this.updateEmbeddings = updateEmbeddings;
    }

    @Override
    public Future<?> start() {
        bus.answer(SearchApi.SEARCH, this::search);
        bus.answer(QuotesApi.FIND, this::findQuotes);
        bus.answer(MatchApi.FIND, this::findItems);
        bus.answer(ImmichSearchApi.SEARCH, new ImmichSearch(bus, accounts, threads)::search);
        bus.answer(
                SearchApi.READ,
                request -> submit(request.owner(), account -> {
                    try (IndexSnapshot snapshot = account.index().forSearch()) {
                        return Search.read(request, snapshot);
                    }
                }));
        bus.answer(
                SearchApi.VISITS,
                request -> submit(request.owner(), account -> {
                    try (IndexSnapshot snapshot = account.index().forSearch()) {
                        return Search.findVisits(request, snapshot);
                    }
                }));
        bus.answer(SearchApi.STATUS, request -> submit(request.owner(), _ -> status(request.owner())));
        bus.answer(
                SearchApi.SET_MEANING,
                request -> submit(
                        request.owner(),
                        _ -> accounts.getModel().use(request.owner(), (vectors, _) -> {
                            vectors.rows().setEnabled(request.enabled());
                            return status(request.owner());
                        })));
        bus.answer(
                PeopleApi.LIST,
                request -> readPeople(
                        request.owner(),
                        request.allowed(),
                        request.zone(),
                        (roster, records) -> roster.list(records, request)));
        bus.answer(
                PeopleApi.RESOLVE,
                request -> readPeople(
                        request.owner(),
                        request.allowed(),
                        request.zone(),
                        (roster, records) -> roster.resolve(records, request.person())));
        bus.answer(
                PeopleApi.HISTORY,
                request -> readPeople(
                        request.owner(),
                        request.allowed(),
                        request.zone(),
                        (roster, records) -> roster.readHistory(records, request)));
        vertx.setPeriodic(REPORT_MILLIS, _ -> report());
        return report().otherwiseEmpty();
    }

    private Future<SearchResults> search(SearchRequest request) {
        Requests.check(request);
        RequestScope scope = RequestScope.current();
        boolean mustWait = request.mode().orElse(Mode.WORDS) != Mode.WORDS
                && accounts.getModel().getEmbedder().isLoading();
        boolean mayLoadPhotoModel = !request.mode().equals(Optional.of(Mode.WORDS))
                && request.allowed().contains(KindGroup.PHOTOS)
                && accounts.of(request.owner()).photos().mayNeedLoading();
        return submit(mustWait || mayLoadPhotoModel ? waiting : threads, request.owner(), account -> {
            scope.requireOpen();
            try (IndexSnapshot snapshot = account.index().forSearch()) {
                var search = new Search(request, snapshot, account.rosters());
                return accounts.getModel()
                        .use(
                                request.owner(),
                                (vectors, embedder) -> search.run(vectors, embedder, account.photos(), scope));
            }
        });
    }

    private Future<MatchApi.FoundItems> findItems(MatchApi.FindItems request) {
        request.search().ifPresent(Requests::check);
        return submit(waiting, request.owner(), account -> {
            try (IndexSnapshot snapshot = account.index().forSearch()) {
                var selector = new ItemSelector(snapshot, request);
                if (request.search().isPresent()) {
                    var search = new Search(request.search().get(), snapshot, account.rosters());
                    selector.addResults(accounts.getModel()
                            .use(
                                    request.owner(),
                                    (vectors, embedder) -> search.listMatches(vectors, embedder, account.photos())));
                }
                if (request.person().isPresent()) {
                    selector.addPerson(account.rosters());
                }
                return selector.finish();
            }
        });
    }

    private Future<Quotes> findQuotes(SearchRequest request) {
        Requests.check(request);
        if (!QuoteFinder.accepts(request)) {
            return Future.succeededFuture(Quotes.NONE);
        }
        RequestScope scope = RequestScope.current();
        return submit(quoting, request.owner(), account -> {
            scope.requireOpen();
            try (IndexSnapshot snapshot = account.index().forSearch()) {
                var finder = new QuoteFinder(new Search(request, snapshot, account.rosters()).selectTexts(), scope);
                return accounts.getModel().use(request.owner(), finder::find);
            }
        });
    }

    private <T> Future<T> readPeople(Owner owner, Set<KindGroup> allowed, ZoneId zone, PeopleQuery<T> query) {
        RequestScope scope = RequestScope.current();
        return submit(owner, account -> {
            scope.requireOpen();
            try (IndexSnapshot snapshot = account.index().forSearch()) {
                var records = new CallerRecords(snapshot, allowed, zone);
                return query.run(account.rosters().read(records), records);
            }
        });
    }

    private SearchStatus status(Owner owner) throws IOException {
        String hint = choice.hasArrivedWithOtherModel(Optional.of(owner))
                ? "This account had the multilingual model, which this lake does not use. "
                        + PublishedModel.adviseAdding()
                : "";
        accounts.getPhotoModel().follow();
        SearchStatus status = StatusReader.read(accounts, owner, hint);
        if (status.words().pending() > 0 && status.words().problem().isEmpty()) {
            updateIndex.accept(owner);
        }
        if (status.pending() > 0) {
            updateEmbeddings.accept(owner);
        }
        return status;
    }

    private <T> Future<T> submit(Owner owner, Work<T> work) {
        return submit(threads, owner, work);
    }

    private <T> Future<T> submit(RequestThreads pool, Owner owner, Work<T> work) {
        return pool.submit(() -> work.run(accounts.of(owner)))
                .recover(e -> Future.failedFuture(e instanceof FaultException ? e : verifyIndex(owner, e)));
    }

    private FaultException verifyIndex(Owner owner, Throwable failure) {
        LOG.log(Level.SEVERE, "event=search-failed", failure);
        accounts.of(owner).index().words().suspect();
        updateIndex.accept(owner);
        return new Fault(
                        Fault.Category.CAPACITY,
                        "search-failed",
                        "The search failed. The index is being checked and will be rebuilt if it is damaged. Try again.")
                .exception();
    }

    /** Word search alone is a working search, so a missing model is only mentioned. */
    private Future<?> report() {
        Optional<String> problem = accounts.known().stream()
                .map(owner -> accounts.of(owner).index().words().problem())
                .filter(reason -> !reason.isEmpty())
                .findFirst();
        Embedder embedder = accounts.getModel().getEmbedder();
        boolean hasModel = embedder.state(true) == SearchStatus.State.ON;
        String detail = hasModel
                ? "Search by words and by meaning is available."
                : "Only search by words is available." + embedder.findAdvice();
        return bus.ask(
                MonitorApi.REPORT,
                new MonitorApi.Report(
                        "search",
                        problem.isPresent() ? Status.DEGRADED : Status.UP,
                        problem.orElse(detail),
                        List.of(Metric.of("lake_search_meaning_available", hasModel ? 1 : 0))));
    }

    @Override
    public Future<?> stop() {
        return Future.join(threads.stop(vertx), waiting.stop(vertx), quoting.stop(vertx));
    }
}
