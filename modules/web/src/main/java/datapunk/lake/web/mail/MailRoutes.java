package datapunk.lake.web.mail;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.mail.MailApi;
import datapunk.lake.bus.search.PeopleApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.Owner;
import datapunk.lake.web.api.PeriodParser;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Routes for email and contacts. Responses are never cached, because threads are derived in the background. */
public final class MailRoutes {
    private static final int PAGE = 50;
    private static final int LARGEST_PAGE = 200;

    private final Bus bus;

    private MailRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes, which need sign-in. */
    public static void add(Router router, Bus bus) {
        var routes = new MailRoutes(bus);
        router.get("/api/mail/threads").handler(routes::threads);
        router.get("/api/mail/labels")
                .handler(ctx -> send(ctx, bus, MailApi.LABELS, new MailApi.ListLabels(owner(ctx))));
        router.get("/api/mail/threads/:id").handler(ctx -> send(ctx, bus, MailApi.THREAD, email(ctx)));
        router.get("/api/mail/messages/:id").handler(routes::message);
        router.get("/api/mail/messages/:id/original").handler(ctx -> routes.download(ctx, OptionalInt.empty()));
        router.get("/api/mail/messages/:id/parts/:part")
                .handler(ctx -> routes.download(ctx, OptionalInt.of(part(ctx))));
        router.get("/api/people/:id").handler(routes::contact);
    }

    private void threads(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        Optional<ItemId> after = params.text("after").map(text -> id("after", text));
        Future<MailApi.ListThreads> request = resolvePerson(ctx, bus)
                .map(person -> new MailApi.Filter(
                        params.text("label"), person, PeriodParser.of(params), params.flag("junk", true)))
                .map(filter -> new MailApi.ListThreads(owner(ctx), filter, after, limit(params)));
        request.onComplete(ready -> send(ctx, bus, MailApi.THREADS, ready), ctx::fail);
    }

    /** The aliases of the parameter {@code person}, as the search module resolves them. */
    static Future<Optional<List<PersonId>>> resolvePerson(RoutingContext ctx, Bus bus) {
        Optional<String> person = new Params(ctx.queryParams()).text("person");
        if (person.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        // An address counts even if the search index does not know it, as that of a sender of spam.
        Optional<PersonId> address = PersonId.parseAddress(person.get());
        var request = new PeopleApi.ReadPerson(owner(ctx), Caller.of(ctx).allowed(), person.get(), ZoneId.of("UTC"));
        return bus.ask(PeopleApi.RESOLVE, request)
                .map(found -> found.aliases().stream().map(alias -> new PersonId(alias.type(), alias.id())))
                .recover(error -> address.isPresent() && isUnknownPerson(error)
                        ? Future.succeededFuture(Stream.empty())
                        : Future.failedFuture(error))
                .map(aliases -> Optional.of(
                        Stream.concat(aliases, address.stream()).distinct().toList()));
    }

    private static boolean isUnknownPerson(Throwable error) {
        return error instanceof FaultException known && known.fault().code().equals("person-unknown");
    }

    private void message(RoutingContext ctx) {
        boolean images = new Params(ctx.queryParams()).flag("images", false);
        send(ctx, bus, MailApi.MESSAGE, new MailApi.ReadMessage(email(ctx), images));
    }

    private void download(RoutingContext ctx, OptionalInt part) {
        bus.ask(MailApi.FILE, new MailApi.OpenFile(email(ctx), part))
                .compose(file -> Download.send(ctx, file))
                .onFailure(ctx::fail);
    }

    private void contact(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        String person = readContactId(Params.path(ctx, "id"));
        send(ctx, bus, MailApi.PERSON, new MailApi.ReadPerson(owner(ctx), person, offset(params), limit(params)));
    }

    static Owner owner(RoutingContext ctx) {
        return Caller.of(ctx).owner();
    }

    private static MailApi.Email email(RoutingContext ctx) {
        return new MailApi.Email(owner(ctx), id("id", Params.path(ctx, "id")));
    }

    private static ItemId id(String name, String text) {
        return ItemId.parse(text)
                .orElseThrow(() ->
                        Params.malformed(name, "must be the ID of an email, not \"" + Params.brief(text) + "\"."));
    }

    private static String readContactId(String text) {
        if (ItemId.parse(text).isEmpty() && !isEmailAddress(text)) {
            throw Params.malformed(
                    "id", "must be an email address or the ID of a contact, not \"" + Params.brief(text) + "\".");
        }
        return text;
    }

    private static boolean isEmailAddress(String text) {
        return text.matches("[^\\s\\p{Cntrl}<>]{1,320}@[^\\s\\p{Cntrl}<>@]{1,320}");
    }

    private static int part(RoutingContext ctx) {
        String text = Params.path(ctx, "part");
        if (!text.matches("\\d{1,9}")) {
            throw Params.malformed("part", "must be the number of an attachment, not \"" + Params.brief(text) + "\".");
        }
        return Integer.parseInt(text);
    }

    static int limit(Params params) {
        return params.integer("limit", PAGE, 1, LARGEST_PAGE);
    }

    static int offset(Params params) {
        return params.integer("offset", 0, 0, Integer.MAX_VALUE);
    }

    static <Q extends BusMessage> void send(RoutingContext ctx, Bus bus, Call<Q, MailApi.Json> call, Q request) {
        bus.ask(call, request, Responses.scopeOf(ctx))
                .compose(json -> Responses.sendJson(ctx, bus, json.body()))
                .onFailure(ctx::fail);
    }
}
