package datapunk.lake.web.download;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.UnreadBody;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Owner;
import datapunk.lake.web.api.PeriodParser;
import datapunk.lake.web.export.ListPages;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Resolves the parameter {@code trip}, which names any day of a trip. */
final class TripPeriod {
    private TripPeriod() {}

    /** Returns the query with the departure and return in place of the trip; fault {@code trip-unknown}. */
    static Future<MultiMap> resolve(Bus bus, RoutingContext ctx, Owner owner) {
        MultiMap query = MultiMap.caseInsensitiveMultiMap().addAll(ctx.queryParams());
        if (!query.contains("trip")) {
            return Future.succeededFuture(query);
        }
        if (query.contains("from") || query.contains("to")) {
            throw Params.malformed("trip", "cannot be combined with from or to.");
        }
        int day = PeriodParser.day("trip", new Params(query).text("trip").orElse(""));
        if (!query.contains("kind") && "gpx".equalsIgnoreCase(query.get("format"))) {
            query.set("kind", LifePart.MOVES.code());
        }
        var list = new ExportRequest.TimelineList(LifePart.TRIPS, Period.days(day - 1, day + 2), "ndjson");
        var pages = ListPages.fromStore(bus, list.firstPage(owner), Responses.scopeOf(ctx));
        return pages.load(Optional.empty())
                .compose(page -> ctx.vertx().executeBlocking(() -> find(pages, page, LocalDate.ofEpochDay(day)), false))
                .map(trip -> query.remove("trip")
                        .set("from", Objects.requireNonNull(trip).getString("start"))
                        .set("to", trip.getString("end")));
    }

    /** Of two trips on one day, the later one is meant, so that each can be named by its first day. */
    private static JsonObject find(ListPages pages, UnreadBody page, LocalDate day) throws IOException {
        List<JsonObject> trips = new ArrayList<>();
        try (page) {
            pages.visit(page, trips::add);
        }
        return trips.stream()
                .filter(trip -> !day.isBefore(LocalDate.parse(trip.getString("first_day")))
                        && !day.isAfter(LocalDate.parse(trip.getString("last_day"))))
                .max(Comparator.comparing(trip -> trip.getString("first_day")))
                .orElseThrow(() -> Fault.missing(
                                "trip-unknown",
                                "There is no trip on " + day + ". To list the trips, export the kind trips.")
                        .exception());
    }
}
