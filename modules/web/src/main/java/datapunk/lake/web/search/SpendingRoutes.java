package datapunk.lake.web.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.BookingApi;
import datapunk.lake.bus.search.SpendingApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.web.auth.SignInHandler;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** The routes for spending, the links of a payment, and bookings. Like searches, they are never cached. */
public final class SpendingRoutes {
    private static final String SPENDING = "/api/spending";
    private static final String LINKS = PaymentRoutes.PATH + "/:id/links";
    private static final String BOOKINGS = "/api/bookings";
    private static final int MAX_LIMIT = 1000;

    private final Bus bus;

    /** Passes requests on to {@link SpendingApi} and {@link BookingApi}. */
    public SpendingRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Lets API keys through to the routes, which check their kinds of data. */
    public static void admitKeys(Router router) {
        List.of(SPENDING, LINKS, BOOKINGS).forEach(path -> router.get(path).handler(SignInHandler::admitKeys));
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get(SPENDING).handler(this::addUp);
        router.get(LINKS).handler(this::readLinks);
        router.get(BOOKINGS).handler(this::listBookings);
    }

    private void addUp(RoutingContext ctx) {
        PaymentRoutes.require(ctx, KindGroup.MONEY, "payments");
        var params = new Params(SearchParams.of(ctx, List.of("from", "to", "trip", "place", "limit", "zone")));
        DayRange days = DayRange.read(params);
        var request = new SpendingApi.AddUp(
                AnswerRoutes.readAsker(ctx, params),
                days.from(),
                days.findLast(),
                params.flag("trip", false),
                params.text("place").orElse(""),
                params.integer("limit", 20, 0, MAX_LIMIT));
        if (request.isTrip() || !request.place().isEmpty()) {
            PaymentRoutes.require(ctx, KindGroup.PLACES, "the places of payments");
        }
        reply(ctx, SpendingApi.ADD_UP, request);
    }

    private void readLinks(RoutingContext ctx) {
        PaymentRoutes.require(ctx, KindGroup.MONEY, "payments");
        var params = new Params(SearchParams.of(ctx, List.of("zone")));
        ItemId id =
                ItemId.parse(String.valueOf(ctx.pathParam("id"))).orElseThrow(SpendingApi.PAYMENT_UNKNOWN::exception);
        reply(ctx, SpendingApi.LINKS, new SpendingApi.ReadLinks(AnswerRoutes.readAsker(ctx, params), id));
    }

    private void listBookings(RoutingContext ctx) {
        PaymentRoutes.require(ctx, KindGroup.BOOKINGS, "bookings");
        var params = new Params(SearchParams.of(ctx, List.of("from", "to", "offset", "limit", "zone")));
        DayRange days = DayRange.read(params);
        reply(
                ctx,
                BookingApi.LIST,
                new BookingApi.ListBookings(
                        AnswerRoutes.readAsker(ctx, params),
                        days.from(),
                        days.findLast(),
                        params.integer("offset", 0, 0, Integer.MAX_VALUE),
                        params.integer("limit", 100, 1, MAX_LIMIT)));
    }

    private <Q extends BusMessage, A extends Record & BusMessage> void reply(
            RoutingContext ctx, Call<Q, A> call, Q request) {
        Responses.reply(ctx, bus.ask(call, request, Responses.scopeOf(ctx)).map(RecordJson::write));
    }
}
