package datapunk.lake.web.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.ImmichSearchApi;
import datapunk.lake.bus.search.QuestionReply;
import datapunk.lake.bus.search.QuotesApi;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.web.api.GenerationHeader;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/** The routes under {@code /api/search}. Responses are never cached, because the index advances on its own. */
public final class SearchRoutes {
    /** The route that finds photos by what they show. */
    public static final String IMMICH = "/api/search/immich";

    /** The route that finds only the passages that answer a question. */
    public static final String QUOTES = "/api/search/quotes";

    private static final List<String> QUOTE_PARAMETERS = List.of("q", "from", "to", "zone", "kind", "person", "place");

    private static final List<String> IMMICH_PARAMETERS =
            List.of("q", "parse", "limit", "from", "to", "zone", "kind", "person", "place", "language");

    /** The real reason can name the server, which a key may not learn. */
    private static final Fault IMMICH_FAILED = Fault.outside(
            "immich-failed",
            "The search in Immich failed. The lake's search page shows the reason to its administrator.");

    private final Bus bus;

    /** Routes that call the search module over this bus. */
    public SearchRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/search").handler(this::search);
        router.post("/api/search").handler(JsonBody.receiver()).handler(this::search);
        router.get(QUOTES).handler(this::findQuotes);
        router.post(QUOTES).handler(JsonBody.receiver()).handler(this::findQuotes);
        router.get(IMMICH).handler(this::searchImmich);
        router.post(IMMICH).handler(JsonBody.receiver()).handler(this::searchImmich);
        router.get("/api/search/record").handler(this::record);
        router.get("/api/search/status").handler(this::status);
        router.put("/api/search/settings").handler(JsonBody.receiver()).handler(this::configure);
    }

    private static SearchRequest parse(Caller caller, MultiMap values) {
        return SearchRequestParser.parse(caller.owner(), caller.allowed(), values)
                .withSecrets(caller.key().isEmpty());
    }

    private void search(RoutingContext ctx) {
        MultiMap values = SearchParams.of(ctx, SearchRequestParser.NAMES);
        SearchRequest request = parse(Caller.of(ctx), values);
        boolean days = new Params(values).flag("days", false);
        boolean wantsAnswer = new Params(values).flag("answer", true);
        boolean wantsQuotes = new Params(values).flag("quotes", wantsAnswer);
        boolean waits = new Params(values).flag("wait", false);
        RequestScope scope = Responses.scopeOf(ctx);
        Future<SearchResults> found = bus.ask(SearchApi.SEARCH, request, scope);
        var question = new AnswersApi.Interpret(request, GenerationHeader.read(ctx), waits);
        Future<QuestionReply> reply = QuestionReply.ask(bus, question, wantsAnswer, wantsQuotes, scope);
        send(
                ctx,
                found.compose(results ->
                        reply.map(above -> SearchJson.results(results, days, above.answer(), above.quotes()))));
    }

    private void findQuotes(RoutingContext ctx) {
        SearchRequest request = parse(Caller.of(ctx), SearchParams.of(ctx, QUOTE_PARAMETERS));
        send(ctx, bus.ask(QuotesApi.FIND, request, Responses.scopeOf(ctx)).map(RecordJson::write));
    }

    private void searchImmich(RoutingContext ctx) {
        MultiMap values = SearchParams.of(ctx, IMMICH_PARAMETERS);
        Optional<String> language = new Params(values).text("language");
        if (language.isPresent() && !language.get().matches("[a-z]{2,3}(-[A-Za-z0-9]{2,8}){0,2}")) {
            throw Params.malformed("language", "must be a language code, such as de or pt-BR.");
        }
        Caller caller = Caller.of(ctx);
        var search = SearchRequestParser.parse(caller.owner(), caller.allowed(), values, ImmichSearchApi.MAX_LIMIT);
        var found = bus.ask(
                        ImmichSearchApi.SEARCH,
                        new ImmichSearchApi.FindPhotos(search, language),
                        Responses.scopeOf(ctx))
                .recover(error -> {
                    boolean isFromImmich = error instanceof FaultException known
                            && known.fault().code().equals(IMMICH_FAILED.code());
                    return Future.failedFuture(
                            isFromImmich && caller.key().isPresent() ? IMMICH_FAILED.exception() : error);
                });
        send(ctx, found.map(RecordJson::write));
    }

    private void record(RoutingContext ctx) {
        String id = new Params(SearchParams.of(ctx, List.of("id")))
                .text("id")
                .orElseThrow(() -> Params.malformed("id", "is missing. Use the ID of a search result."));
        Caller caller = Caller.of(ctx);
        var request = new SearchApi.ReadRecord(
                caller.owner(), caller.allowed(), id, caller.key().isEmpty());
        send(ctx, bus.ask(SearchApi.READ, request).map(SearchJson::record));
    }

    private void status(RoutingContext ctx) {
        var request = new SearchApi.ReadStatus(Caller.of(ctx).owner());
        boolean restricted = Caller.of(ctx).key().isPresent();
        send(ctx, bus.ask(SearchApi.STATUS, request).map(restricted ? SearchJson::statusForKey : RecordJson::write));
    }

    private void configure(RoutingContext ctx) {
        var body = BodyFields.read(ctx).explain("Send {\"meaning\": true} or {\"meaning\": false}.");
        boolean enabled = body.allow("meaning").require("meaning", Boolean.class);
        var request = new SearchApi.SetMeaning(Caller.of(ctx).owner(), enabled);
        send(ctx, bus.ask(SearchApi.SET_MEANING, request).map(RecordJson::write));
    }

    private void send(RoutingContext ctx, Future<JsonObject> response) {
        response.compose(json -> Responses.sendJson(ctx, bus, json)).onFailure(ctx::fail);
    }
}
