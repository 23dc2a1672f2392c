package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.store.EntryQuestions.Listening;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import java.util.List;

/** {@code /api/listening}. The search module knows when the user was at a place, and the store counts the plays. */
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
                    .onSuccess(question -> answers.answer(ctx, (_, _) -> question))
                    .onFailure(ctx::fail);
        });
    }
}
