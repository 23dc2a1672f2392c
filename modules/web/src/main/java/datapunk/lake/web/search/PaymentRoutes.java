package datapunk.lake.web.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.PaymentApi;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The route that lists payments with their monthly totals. Like searches, it is never cached. */
public final class PaymentRoutes {
    /** Keys with the group {@code money} may read it. */
    public static final String PATH = "/api/payments";

    private static final List<String> PARAMETERS = List.of("q", "from", "to", "account", "currency", "limit", "after");
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1000;
    private static final int MAX_QUERY_LENGTH = 200;

    private final Bus bus;

    /** Passes requests on to {@link PaymentApi}. */
    public PaymentRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the route. */
    public void add(Router router) {
        router.get(PATH).handler(this::list);
    }

    private void list(RoutingContext ctx) {
        require(ctx, KindGroup.MONEY, "payments");
        var params = new Params(SearchParams.of(ctx, PARAMETERS));
        var request = new PaymentApi.ListPayments(
                Caller.of(ctx).owner(),
                readFilter(params),
                params.integer("limit", DEFAULT_LIMIT, 1, MAX_LIMIT),
                params.text("after"));
        Responses.reply(
                ctx, bus.ask(PaymentApi.LIST, request, Responses.scopeOf(ctx)).map(RecordJson::write));
    }

    private static PaymentApi.Filter readFilter(Params params) {
        DayRange days = DayRange.read(params);
        Optional<String> currency = params.text("currency").map(code -> code.toUpperCase(Locale.ROOT));
        if (currency.isPresent() && !currency.get().matches("[A-Z0-9]{2,10}")) {
            throw Params.malformed("currency", "must be a code such as EUR.");
        }
        return new PaymentApi.Filter(readWords(params), days.from(), days.to(), params.text("account"), currency);
    }

    private static List<String> readWords(Params params) {
        String query = params.text("q").orElse("");
        if (query.length() > MAX_QUERY_LENGTH) {
            throw Params.malformed("q", "must have at most " + MAX_QUERY_LENGTH + " characters.");
        }
        return Stream.of(query.split("[\\s\\p{Z}]+"))
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }

    /** Refuses a key without a kind of data. */
    static void require(RoutingContext ctx, KindGroup group, String what) {
        if (!Caller.of(ctx).allowed().contains(group)) {
            throw Fault.user(
                            "api-key-forbidden",
                            "This API key may not read " + what + ". Create a key that includes " + group.code() + ".")
                    .exception();
        }
    }
}
