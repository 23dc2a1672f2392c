package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.search.ImmichSearchApi.FindPhotos;
import datapunk.lake.bus.search.ImmichSearchApi.FoundPhotos;
import datapunk.lake.bus.search.ImmichSearchApi.State;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.query.PhotoCandidates;
import datapunk.lake.search.query.Requests;
import datapunk.lake.search.query.Search;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Finds photos through Immich. It reads the index before and after asking, and holds no thread or snapshot between. */
record ImmichSearch(Bus bus, Accounts accounts, RequestThreads threads) {
    private interface Step<T> {
        T run(PhotoCandidates candidates) throws IOException;
    }

    private record Plan(Optional<ImmichApi.SearchPhotos> request, boolean isIndexing) {}

    Future<FoundPhotos> search(FindPhotos request) {
        SearchRequest search = request.search();
        Requests.check(search);
        RequestScope scope = RequestScope.current();
        return bus.ask(ImmichApi.STATUS, new ImmichApi.ReadStatus(search.owner()))
                .compose(status -> {
                    if (!status.smartSearch()) {
                        return replyEmpty(State.OFF, false);
                    }
                    return submit(
                                    search,
                                    scope,
                                    candidates ->
                                            new Plan(candidates.plan(request.language()), candidates.isIndexing()))
                            .compose(plan -> plan.request()
                                    .map(photos -> ask(search, photos, plan.isIndexing(), scope))
                                    .orElseGet(() -> replyEmpty(State.SKIPPED, plan.isIndexing())));
                });
    }

    private Future<FoundPhotos> ask(
            SearchRequest search, ImmichApi.SearchPhotos plan, boolean isIndexing, RequestScope scope) {
        return bus.ask(ImmichApi.SEARCH, plan, scope)
                .compose(ranked -> submit(search, scope, candidates -> candidates.load(ranked.photos())))
                .map(hits -> new FoundPhotos(State.SEARCHED, plan.subject(), hits, isIndexing));
    }

    private static Future<FoundPhotos> replyEmpty(State state, boolean isIndexing) {
        return Future.succeededFuture(new FoundPhotos(state, "", List.of(), isIndexing));
    }

    private <T> Future<T> submit(SearchRequest search, RequestScope scope, Step<T> step) {
        return threads.submit(() -> {
            scope.requireOpen();
            Accounts.Account account = accounts.of(search.owner());
            try (IndexSnapshot snapshot = account.index().forSearch()) {
                return step.run(new Search(search, snapshot, account.rosters()).selectPhotos());
            }
        });
    }
}
