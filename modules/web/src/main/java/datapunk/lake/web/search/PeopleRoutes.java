package datapunk.lake.web.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.PeopleApi;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.SignInHandler;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.ZoneId;

/** The routes that join a person's records across sources. Like searches, they are never cached. */
public final class PeopleRoutes {
    private static final String LIST = "/api/people";
    private static final String ALIASES = "/api/people/:id/aliases";
    private static final String HISTORY = "/api/people/:id/history";
    private static final int PAGE = 50;
    private static final int LARGEST_PAGE = 200;

    private final Bus bus;

    /** Routes that call the search module over this bus. */
    public PeopleRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Lets API keys pass the sign-in. Each route uses only the kinds of data that its caller may read. */
    public static void admitKeys(Router router) {
        router.get(ALIASES).handler(SignInHandler::admitKeys);
        router.get(HISTORY).handler(SignInHandler::admitKeys);
        router.get(LIST).handler(SignInHandler::admitKeys);
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get(LIST).handler(this::list);
        router.get(ALIASES).handler(ctx -> send(ctx, PeopleApi.RESOLVE, readPerson(ctx)));
        router.get(HISTORY).handler(ctx -> send(ctx, PeopleApi.HISTORY, readPerson(ctx)));
    }

    private void list(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        Caller caller = Caller.of(ctx);
        var request = new PeopleApi.ListPeople(
                caller.owner(),
                caller.allowed(),
                params.text("q").orElse(""),
                parseOrder(params.text("sort").orElse("name")),
                params.integer("offset", 0, 0, Integer.MAX_VALUE),
                params.integer("limit", PAGE, 1, LARGEST_PAGE),
                ZoneId.of(params.zone()));
        send(ctx, PeopleApi.LIST, request);
    }

    private static PeopleApi.Order parseOrder(String text) {
        return switch (text) {
            case "name" -> PeopleApi.Order.NAME;
            case "recent" -> PeopleApi.Order.RECENT;
            case "frequent" -> PeopleApi.Order.FREQUENT;
            default ->
                throw Params.malformed("sort", "must be name, recent or frequent, not \"" + Params.brief(text) + "\".");
        };
    }

    private static PeopleApi.ReadPerson readPerson(RoutingContext ctx) {
        var params = new Params(ctx.pathParams(), ctx.queryParams());
        String person = params.text("id").orElseThrow(() -> Params.malformed("id", "must be a person's ID or name."));
        Caller caller = Caller.of(ctx);
        return new PeopleApi.ReadPerson(caller.owner(), caller.allowed(), person, ZoneId.of(params.zone()));
    }

    private <Q extends BusMessage, R extends Record & BusMessage> void send(
            RoutingContext ctx, Call<Q, R> call, Q request) {
        bus.ask(call, request, Responses.scopeOf(ctx))
                .compose(result -> Responses.sendJson(ctx, bus, RecordJson.write(result)))
                .onFailure(ctx::fail);
    }
}
