package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.RemoveKinds;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Names the kinds of data that people can leave out of imports, and removes them from imports. */
public final class KindRoutes {
    private static final String WORDS = String.join(", ", KindSelection.NAMES);

    private final Bus bus;

    /** Routes that call other modules over this bus. */
    public KindRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/kinds")
                .handler(ctx -> ctx.response()
                        .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                        .end(kinds().toBuffer())
                        .onFailure(ctx::fail));
        router.get("/api/kinds/:kind").handler(ctx -> count(ctx, Optional.empty()));
        router.get("/api/imports/:id/kinds/:kind").handler(ctx -> count(ctx, Optional.of(ImportRoutes.id(ctx))));
        router.delete("/api/kinds/:kind").handler(ctx -> remove(ctx, Optional.empty()));
        router.delete("/api/imports/:id/kinds/:kind").handler(ctx -> remove(ctx, Optional.of(ImportRoutes.id(ctx))));
    }

    private static JsonObject kinds() {
        var kinds = new JsonArray();
        for (KindGroup group : KindGroup.values()) {
            kinds.add(new JsonObject().put("name", group.code()).put("observations", codes(group)));
        }
        return new JsonObject().put("kinds", kinds);
    }

    private static JsonArray codes(KindGroup group) {
        return new JsonArray(KindGroup.kinds(Set.of(group)).stream()
                .map(ObservationKind::code)
                .toList());
    }

    private void count(RoutingContext ctx, Optional<UUID> id) {
        var request =
                new StoreWriteApi.RemoveKinds(Caller.of(ctx).owner(), id, parse(List.of(Params.path(ctx, "kind"))));
        Responses.reply(ctx, bus.ask(StoreWriteApi.COUNT_KINDS, request).map(RecordJson::write));
    }

    private void remove(RoutingContext ctx, Optional<UUID> id) {
        Set<SelectableKind> kinds = parse(List.of(Params.path(ctx, "kind")));
        var owner = Caller.of(ctx).owner();
        boolean attachments = new Params(ctx.queryParams()).flag("attachments", false);
        boolean isChats = kinds.contains(ObservationKind.CHAT);
        if (attachments && !isChats) {
            throw Params.malformed("attachments", "applies only to chats.");
        }
        bus.ask(IngestApi.REMOVE_KINDS, new RemoveKinds(owner, id, kinds))
                .map(RecordJson::write)
                .compose(reply -> isChats
                        ? bus.ask(RemovalApi.CHAT_FILES, new RemovalApi.ChatFiles(owner, id, attachments))
                                .map(files -> reply.put("attachments", RecordJson.write(files)))
                        : Future.succeededFuture(reply))
                .compose(reply -> GenerationHeader.writeLatest(ctx, bus, owner).compose(_ -> ctx.json(reply)))
                .onFailure(ctx::fail);
    }

    /** The kinds that people mean by these words; fault {@code kind-unknown}. */
    static Set<SelectableKind> parse(Collection<String> words) {
        for (String word : words) {
            if (!KindSelection.NAMES.contains(word)) {
                throw Fault.user(
                                "kind-unknown",
                                "Unknown kind of data \"" + Params.brief(word) + "\". Use one of: " + WORDS + ".")
                        .exception();
            }
        }
        return KindSelection.parse(words);
    }
}
