package datapunk.lake.web.source;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.source.SourceApi;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.response.Responses;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** Lists the sources of an account with the days that they cover. */
public final class SourceRoutes {
    private final Bus bus;

    /** Routes that call the store over this bus. */
    public SourceRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/sources/coverage").handler(this::list);
    }

    private void list(RoutingContext ctx) {
        var request = new SourceApi.ListSources(Caller.of(ctx).owner(), LocalDate.now(ZoneOffset.UTC));
        Responses.reply(ctx, bus.ask(SourceApi.LIST, request).map(RecordJson::write));
    }
}
