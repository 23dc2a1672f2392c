package datapunk.lake.web.media;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.media.DocumentSummary;
import datapunk.lake.web.api.PeriodParser;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** The routes under {@code /api/documents}. */
public final class DocumentRoutes {
    private static final int BODY_LIMIT = 4096;
    private static final int MAX_LANGUAGES = 4;

    private final Bus bus;

    /** Passes requests on to {@link DocumentApi}. */
    public DocumentRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes, which need sign-in. */
    public void add(Router router) {
        router.get("/api/documents").handler(this::list);
        router.get("/api/documents/status").handler(this::sendStatus);
        router.put("/api/documents/ocr").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::setOcr);
        router.get("/api/documents/:id").handler(ctx -> reply(ctx, bus.ask(DocumentApi.READ, readDocument(ctx))));
        router.post("/api/documents/:id/ocr")
                .handler(ctx -> reply(ctx, bus.ask(DocumentApi.RECOGNISE, readDocument(ctx))));
        router.get("/api/documents/:id/original").handler(this::sendOriginal);
        router.get("/api/documents/:id/pages/:page").handler(this::sendPage);
    }

    private void list(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        var filter = new DocumentApi.Filter(
                readChoice(params, "type", EnumSet.complementOf(EnumSet.of(DocumentSummary.FileType.SCREENSHOT))),
                params.text("year").map(_ -> params.integer("year", 0, 0, 9999)),
                readChoice(params, "source", EnumSet.allOf(DocumentSummary.Source.class)),
                readDays(params),
                ZoneId.of(params.zone()));
        int limit = params.integer("limit", 60, 1, 200);
        var request = new DocumentApi.ListDocuments(Caller.of(ctx).owner(), filter, params.text("after"), limit);
        reply(ctx, bus.ask(DocumentApi.LIST, request));
    }

    private static Optional<DocumentApi.Days> readDays(Params params) {
        if (params.text("from").isEmpty() && params.text("to").isEmpty()) {
            return Optional.empty();
        }
        var days = new DocumentApi.Days(readDate(params, "from"), readDate(params, "to"));
        if (!days.to().isAfter(days.from())) {
            throw Params.malformed("to", "must be later than from. The end of the period is exclusive.");
        }
        return Optional.of(days);
    }

    private static LocalDate readDate(Params params, String name) {
        String text = params.text(name).orElseThrow(() -> Params.malformed(name, "is missing. Give both from and to."));
        return LocalDate.ofEpochDay(PeriodParser.day(name, text));
    }

    private static <E extends Enum<E>> Optional<E> readChoice(Params params, String name, Set<E> choices) {
        Map<String, E> byName = new LinkedHashMap<>();
        choices.forEach(choice -> byName.put(choice.name().toLowerCase(Locale.ROOT), choice));
        return params.text(name)
                .map(given -> Optional.ofNullable(byName.get(given))
                        .orElseThrow(() ->
                                Params.malformed(name, "must be one of " + String.join(", ", byName.keySet()) + ".")));
    }

    private void sendStatus(RoutingContext ctx) {
        boolean countsPages = new Params(ctx.queryParams()).flag("pages", true);
        reply(
                ctx,
                bus.ask(
                        DocumentApi.STATUS,
                        new DocumentApi.ReadStatus(Caller.of(ctx).owner(), countsPages)));
    }

    private void setOcr(RoutingContext ctx) {
        var body = BodyFields.read(ctx).allow("enabled", "languages");
        boolean enabled = body.require("enabled", Boolean.class);
        String expected = "a list of one to four language codes, such as eng";
        List<String> languages = body.find("languages", JsonArray.class, expected, DocumentRoutes::isLanguageList)
                .map(list -> list.stream().map(String.class::cast).distinct().toList())
                .orElse(List.of());
        reply(
                ctx,
                bus.ask(
                        DocumentApi.SET_OCR,
                        new DocumentApi.SetOcr(Caller.of(ctx).owner(), enabled, languages)));
    }

    private static boolean isLanguageList(JsonArray list) {
        return !list.isEmpty() && list.size() <= MAX_LANGUAGES && list.stream().allMatch(String.class::isInstance);
    }

    private void sendOriginal(RoutingContext ctx) {
        bus.ask(DocumentApi.OPEN, readDocument(ctx))
                .compose(file -> FileSender.send(ctx, file, true))
                .onFailure(ctx::fail);
    }

    private void sendPage(RoutingContext ctx) {
        int page = new Params(ctx.pathParams(), ctx.queryParams()).integer("page", 1, 1, 1_000_000);
        var closed = new AtomicBoolean();
        ctx.addEndHandler(_ -> closed.set(true));
        var request = new DocumentApi.RenderPage(readDocument(ctx), page, MediaRoutes.readSize(ctx), closed::get);
        bus.ask(DocumentApi.PAGE, request)
                .onSuccess(image -> MediaRoutes.sendImage(ctx, image.image(), image.type()))
                .onFailure(ctx::fail);
    }

    private static DocumentApi.FindDocument readDocument(RoutingContext ctx) {
        var invalid = Fault.user("id-malformed", "Invalid ID. Use the ID of a document from a list or a search.");
        DocumentId id = DocumentId.parse(Params.path(ctx, "id")).orElseThrow(invalid::exception);
        return new DocumentApi.FindDocument(Caller.of(ctx).owner(), id);
    }

    private static void reply(RoutingContext ctx, Future<? extends Record> result) {
        Responses.reply(ctx, 200, result.map(RecordJson::write));
    }
}
