package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.cache.ServedAnswer;
import datapunk.lake.bus.search.BrowseApi;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions.Listening;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/** {@code /api/listening}. The search module knows when the user was at a place. */
public final class ListeningRoute {
    private static final int DEFAULT_LIMIT = 10;

    private ListeningRoute() {}

    /** Adds the route. */
    public static void add(Router router, Bus bus, AnswerSender answers) {
        router.get("/api/listening").handler(ctx -> {
            Caller caller = Caller.of(ctx);
            var params = new Params(ctx.queryParams());
            var anywhere = new Listening(
                    caller.owner(),
                    List.of(PeriodParser.of(params)),
                    params.integer("limit", DEFAULT_LIMIT, 1, Listening.MAX_LIMIT),
                    params.zone());
            params.text("place")
                    .map(place -> bus.ask(
                                    SearchApi.VISITS, new SearchApi.ReadVisits(caller.owner(), caller.allowed(), place))
                            .map(visits -> anywhere.within(visits.periods())))
                    .orElseGet(() -> Future.succeededFuture(anywhere))
                    .onSuccess(question -> rank(ctx, bus, answers, question))
                    .onFailure(ctx::fail);
        });
    }

    /** The search index ranks the plays unless the answer is cached. If it declines or fails, the store does. */
    private static void rank(RoutingContext ctx, Bus bus, AnswerSender answers, Listening question) {
        long begun = System.nanoTime();
        bus.ask(CacheApi.CONTAINS, question)
                .compose(cached -> cached.isInMemory()
                        ? Future.succeededFuture(new BrowseApi.IndexedAnswer(Optional.empty()))
                        : bus.ask(BrowseApi.RANK_PLAYS, question, Responses.scopeOf(ctx)))
                .map(indexed -> indexed.answer().filter(answer -> answer.generation() >= GenerationHeader.read(ctx)))
                .otherwise(Optional.empty())
                .onSuccess(found -> {
                    if (found.isEmpty()) {
                        answers.answer(ctx, (_, _) -> question);
                        return;
                    }
                    Answer answer = found.get();
                    double millis = (System.nanoTime() - begun) / 1e6;
                    var served = new ServedAnswer(answer, answer.generation(), Optional.empty(), millis);
                    bus.ask(CacheApi.KEEP, new CacheApi.KeepAnswer(question, answer, millis))
                            .onComplete(_ -> answers.sendComputed(ctx, question, served));
                });
    }
}
