package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.UnreadBody;
import datapunk.lake.bus.cache.AskSince;
import datapunk.lake.bus.cache.CacheApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.RemoveKinds;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.model.kind.RecordCounts;
import datapunk.lake.model.kind.RecordNoun;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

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
        router.get("/api/kinds").handler(this::list);
        router.get("/api/kinds/:kind").handler(ctx -> count(ctx, Optional.empty()));
        router.get("/api/imports/:id/kinds/:kind").handler(ctx -> count(ctx, Optional.of(ImportRoutes.id(ctx))));
        router.delete("/api/kinds/:kind").handler(ctx -> remove(ctx, Optional.empty()));
        router.delete("/api/imports/:id/kinds/:kind").handler(ctx -> remove(ctx, Optional.of(ImportRoutes.id(ctx))));
    }

    private void list(RoutingContext ctx) {
        boolean withCounts = new Params(ctx.queryParams()).flag("stored", false);
        Responses.reply(
                ctx,
                withCounts
                        ? countStored(ctx).map(counts -> kinds().put("counts", LedgerJson.of(counts)))
                        : Future.succeededFuture(kinds()));
    }

    private static JsonObject kinds() {
        var kinds = new JsonArray();
        for (KindGroup group : KindGroup.values()) {
            List<String> codes = KindGroup.kinds(Set.of(group)).stream()
                    .map(ObservationKind::code)
                    .toList();
            List<String> nouns = Stream.of(RecordNoun.values())
                    .filter(noun -> noun.group() == group)
                    .map(RecordNoun::code)
                    .toList();
            kinds.add(JsonObject.of(
                    "name", group.code(), "observations", new JsonArray(codes), "nouns", new JsonArray(nouns)));
        }
        return new JsonObject().put("kinds", kinds);
    }

    /** The counts of the summary, which is too frequent to examine every document and device state for places. */
    private Future<RecordCounts> countStored(RoutingContext ctx) {
        var owner = Caller.of(ctx).owner();
        RequestScope scope = Responses.scopeOf(ctx).openChild();
        Set<SelectableKind> places = Set.of(ObservationKind.PLACE);
        return bus.ask(CacheApi.ANSWER, new AskSince(new Question.Summary(owner), GenerationHeader.read(ctx)), scope)
                .map(served -> readCounts(bus.results().hold(served.answer().body(), scope)))
                .compose(counts -> bus.ask(
                                StoreWriteApi.COUNT_KINDS,
                                new StoreWriteApi.RemoveKinds(owner, Optional.empty(), places))
                        .map(removal -> {
                            counts.moveToPlaces(RecordCounts.ofRemoval(removal.records(), places));
                            return counts;
                        }));
    }

    private static RecordCounts readCounts(UnreadBody summary) {
        try (summary) {
            var json = new JsonObject(Buffer.buffer(summary.readAllBytes()));
            return RecordCounts.parse(json.getJsonObject("counts").getMap());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void count(RoutingContext ctx, Optional<UUID> id) {
        Set<SelectableKind> kinds = parse(List.of(Params.path(ctx, "kind")));
        var request = new StoreWriteApi.RemoveKinds(Caller.of(ctx).owner(), id, kinds);
        Responses.reply(
                ctx,
                bus.ask(StoreWriteApi.COUNT_KINDS, request)
                        .map(found -> RecordJson.write(found)
                                .put("counts", LedgerJson.of(RecordCounts.ofRemoval(found.records(), kinds)))));
    }

    private void remove(RoutingContext ctx, Optional<UUID> id) {
        Set<SelectableKind> kinds = parse(List.of(Params.path(ctx, "kind")));
        var owner = Caller.of(ctx).owner();
        boolean isChats = kinds.contains(ObservationKind.CHAT);
        boolean attachments = new Params(ctx.queryParams()).flag("attachments", isChats);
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
