package datapunk.lake.web.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.BrowseApi;
import datapunk.lake.bus.search.BrowseApi.ListRecords;
import datapunk.lake.bus.search.BrowseApi.ListTopics;
import datapunk.lake.bus.search.BrowseApi.Selection;
import datapunk.lake.bus.search.BrowseApi.Topic;
import datapunk.lake.web.api.PeriodParser;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes that count and list the records of one topic. Like searches, they are never cached. */
public final class BrowseRoutes {
    private static final List<String> FILTERS = List.of("from", "to", "zone", "service", "row");
    private static final List<String> WITH_PAGE =
            Stream.concat(FILTERS.stream(), Stream.of("limit", "after")).toList();
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 100;

    private final Bus bus;

    /** Routes that call the search module over this bus. */
    public BrowseRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/topics").handler(this::listTopics);
        router.get("/api/topics/:topic").handler(this::summarise);
        router.get("/api/topics/:topic/records").handler(this::listRecords);
    }

    private void listTopics(RoutingContext ctx) {
        var request = new ListTopics(AnswerRoutes.readAsker(ctx, new Params(ctx.queryParams())));
        Responses.reply(
                ctx, bus.ask(BrowseApi.TOPICS, request, Responses.scopeOf(ctx)).map(RecordJson::write));
    }

    private void summarise(RoutingContext ctx) {
        Selection request = readSelection(ctx, new Params(SearchParams.of(ctx, FILTERS)));
        Responses.reply(
                ctx,
                bus.ask(BrowseApi.SUMMARISE, request, Responses.scopeOf(ctx)).map(RecordJson::write));
    }

    private void listRecords(RoutingContext ctx) {
        var params = new Params(SearchParams.of(ctx, WITH_PAGE));
        var request = new ListRecords(
                readSelection(ctx, params), params.integer("limit", DEFAULT_LIMIT, 1, MAX_LIMIT), params.text("after"));
        Responses.reply(
                ctx, bus.ask(BrowseApi.LIST, request, Responses.scopeOf(ctx)).map(RecordJson::write));
    }

    private static Selection readSelection(RoutingContext ctx, Params params) {
        List<String> codes = Stream.of(Topic.values()).map(RecordJson::toCode).toList();
        int topic = codes.indexOf(Params.path(ctx, "topic"));
        if (topic < 0) {
            throw Params.malformed("topic", "must be one of " + String.join(", ", codes) + ".");
        }
        Optional<String> row = params.text("row");
        if (row.isPresent() && !row.get().matches("[0-9a-f]{16}")) {
            throw Params.malformed("row", "must be the id of a row in a top list.");
        }
        return new Selection(
                AnswerRoutes.readAsker(ctx, params),
                Topic.valueOf(codes.get(topic).toUpperCase(Locale.ROOT)),
                PeriodParser.of(params),
                params.text("service"),
                row.map(HexFormat::fromHexDigitsToLong));
    }
}
