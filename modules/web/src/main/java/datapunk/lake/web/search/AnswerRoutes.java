package datapunk.lake.web.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.AnswersApi.Compute;
import datapunk.lake.bus.search.HistoryQueryReader;
import datapunk.lake.web.api.GenerationHeader;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** The routes that answer and suggest questions about the user's history. Like searches, they are never cached. */
public final class AnswerRoutes {
    /** The path of structured questions. */
    public static final String PATH = "/api/answers";

    /** The path of suggested questions. */
    public static final String SUGGESTIONS = PATH + "/suggestions";

    private static final List<String> NAMES = Stream.concat(
                    HistoryQueryReader.NAMES.stream(), Stream.of("zone", "offset", "limit", "format"))
            .toList();

    private final Bus bus;

    /** Routes that call the search module over this bus. */
    public AnswerRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get(PATH).handler(this::answer);
        router.get(SUGGESTIONS).handler(this::suggest);
    }

    private void answer(RoutingContext ctx) {
        var params = new Params(SearchParams.of(ctx, NAMES));
        int limit = params.integer("limit", 0, 1, AnswersApi.MAX_ROWS);
        var request = new Compute(
                readAsker(ctx, params),
                new HistoryQueryReader(params::text).read(),
                params.integer("offset", 0, 0, Integer.MAX_VALUE),
                limit == 0 ? OptionalInt.empty() : OptionalInt.of(limit));
        Future<Void> sent = switch (params.text("format").orElse("json").toLowerCase(Locale.ROOT)) {
            case "json" ->
                bus.ask(AnswersApi.COMPUTE, request, Responses.scopeOf(ctx))
                        .compose(outcome -> Responses.sendJson(ctx, bus, RecordJson.write(outcome)));
            case "csv" -> new AnswerDownload(ctx, bus, request).send();
            default -> throw Params.malformed("format", "must be json or csv.");
        };
        sent.onFailure(ctx::fail);
    }

    private void suggest(RoutingContext ctx) {
        var params = new Params(SearchParams.of(ctx, List.of("language", "zone")));
        String language = params.text("language").orElse("en");
        if (!language.matches("en|de")) {
            throw Params.malformed("language", "must be en or de.");
        }
        var request = new AnswersApi.Suggest(readAsker(ctx, params), language.equals("de"));
        Responses.reply(
                ctx,
                bus.ask(AnswersApi.SUGGEST, request, Responses.scopeOf(ctx)).map(RecordJson::write));
    }

    static Asker readAsker(RoutingContext ctx, Params params) {
        Caller caller = Caller.of(ctx);
        return new Asker(caller.owner(), caller.allowed(), ZoneId.of(params.zone()), GenerationHeader.read(ctx));
    }
}
