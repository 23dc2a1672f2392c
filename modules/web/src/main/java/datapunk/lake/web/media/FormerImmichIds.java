package datapunk.lake.web.media;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.web.auth.Caller;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps the ID of an Immich asset working after its time has changed, or after it has become part of a stack. */
public record FormerImmichIds(Bus bus) {
    private static final List<String> PATHS = List.of(
            "/api/entries/:id",
            "/api/photos/:id",
            "/api/photos/:id/faces",
            "/api/media/:id",
            "/api/media/:id/thumbnail",
            "/api/media/:id/original",
            "/api/media/:id/playback",
            "/api/media/:id/details",
            "/api/media/:id/motion",
            "/api/media/:id/converted");
    private static final Set<String> UNKNOWN = Set.of("entry-unknown", "photo-unknown", "media-unknown");
    private static final String REROUTED = FormerImmichIds.class.getName();

    /** Adds its handler, which must come before the one for all failures. */
    public void add(Router router) {
        PATHS.forEach(path -> router.get(path).failureHandler(this::reroute));
    }

    private void reroute(RoutingContext ctx) {
        Optional<ItemId> id = ItemId.parse(String.valueOf(ctx.pathParam("id")));
        boolean isUnknown = ctx.failure() instanceof FaultException known
                && UNKNOWN.contains(known.fault().code());
        // A link is valid for one ID only.
        if (!isUnknown || id.isEmpty() || ctx.queryParams().contains("link") || ctx.get(REROUTED, false)) {
            ctx.next();
            return;
        }
        bus.ask(ImmichApi.FIND_CURRENT, new ImmichApi.FindAsset(Caller.of(ctx).owner(), id.get()))
                .map(ImmichApi.Current::id)
                .onFailure(ctx::fail)
                .onSuccess(found -> found.ifPresentOrElse(
                        current -> ctx.put(REROUTED, true)
                                .reroute(ctx.request().uri().replace(id.get().text(), current.text())),
                        ctx::next));
    }
}
