package datapunk.lake.web.connections;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionsApi;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The routes under {@code /api/connections}. Their bodies hold secrets, so no error quotes any part of one. */
public record ConnectionRoutes(Bus bus) {
    private static final String PATH = "/api/connections";
    private static final List<String> FIELDS = List.of(
            "kind",
            "name",
            "address",
            "user",
            "password",
            "allowUnencrypted",
            "certificate",
            "folders",
            "since",
            "oauth",
            "ticket");

    /** Adds the routes. */
    public void add(Router router) {
        router.get(PATH)
                .handler(ctx ->
                        send(ctx, 200, bus.ask(ConnectionsApi.LIST, new ConnectionsApi.ListConnections(owner(ctx)))));
        router.post(PATH).handler(JsonBody.receiver()).handler(ctx -> save(ctx, 201, Optional.empty()));
        router.post(PATH + "/test").handler(JsonBody.receiver()).handler(this::test);
        router.post(PATH + "/sign-in").handler(JsonBody.receiver()).handler(this::signIn);
        router.put(PATH + "/:id").handler(JsonBody.receiver()).handler(ctx -> save(ctx, 200, Optional.of(readId(ctx))));
        router.delete(PATH + "/:id").handler(this::remove);
        router.post(PATH + "/:id/pause").handler(ctx -> pause(ctx, true));
        router.post(PATH + "/:id/resume").handler(ctx -> pause(ctx, false));
        router.post(PATH + "/:id/sync").handler(JsonBody.receiver()).handler(this::sync);
    }

    private void test(RoutingContext ctx) {
        var body = BodyFields.read(ctx);
        Optional<UUID> id = body.find("id", String.class, "the ID of a connection", Params::isId)
                .map(UUID::fromString);
        body.json().remove("id");
        send(
                ctx,
                200,
                bus.ask(
                        ConnectionsApi.TEST,
                        new ConnectionsApi.Draft(owner(ctx), id, readSettings(body), readTicket(body), Seen.NOTHING)));
    }

    private void signIn(RoutingContext ctx) {
        var body = BodyFields.read(ctx);
        var step = new ConnectionsApi.SignInStep(owner(ctx), readSettings(body), readTicket(body));
        send(ctx, 200, bus.ask(ConnectionsApi.SIGN_IN, step));
    }

    private void save(RoutingContext ctx, int status, Optional<UUID> id) {
        var body = BodyFields.read(ctx);
        Seen seen = Seen.takeFrom(body.json());
        var draft = new ConnectionsApi.Draft(owner(ctx), id, readSettings(body), readTicket(body), seen);
        send(ctx, status, bus.ask(ConnectionsApi.SAVE, draft));
    }

    private void pause(RoutingContext ctx, boolean paused) {
        send(ctx, 200, bus.ask(ConnectionsApi.PAUSE, new ConnectionsApi.Pause(owner(ctx), readId(ctx), paused)));
    }

    private void sync(RoutingContext ctx) {
        var body = BodyFields.readOptional(ctx).allow("full");
        boolean full = body.find("full", Boolean.class).orElse(false);
        send(ctx, 200, bus.ask(ConnectionsApi.SYNC, new ConnectionsApi.StartSync(owner(ctx), readId(ctx), full)));
    }

    /** Whether a request to remove a connection keeps its data. There is no default. */
    public static boolean keepsData(RoutingContext ctx) {
        return switch (new Params(ctx.queryParams()).text("data").orElse("")) {
            case "keep" -> true;
            case "remove" -> false;
            default -> throw Params.malformed("data", "must be keep or remove.");
        };
    }

    private void remove(RoutingContext ctx) {
        bus.ask(ConnectionsApi.REMOVE, new ConnectionsApi.Remove(owner(ctx), readId(ctx), keepsData(ctx)))
                .compose(_ -> ctx.response().setStatusCode(204).end())
                .onFailure(ctx::fail);
    }

    private static ConnectionSettings readSettings(BodyFields body) {
        body.allow(FIELDS, _ -> BodyFields.describe("A field is unknown. Use only " + String.join(", ", FIELDS) + "."));
        UnaryOperator<String> text = field -> body.find(field, String.class).orElse("");
        Predicate<JsonArray> hasStrings = list -> list.stream().allMatch(String.class::isInstance);
        return new ConnectionSettings(
                Stream.of(ConnectionSettings.Kind.values())
                        .filter(kind -> RecordJson.toCode(kind).equals(text.apply("kind")))
                        .findFirst()
                        .orElseThrow(() -> BodyFields.invalid("kind", "imap, ics, caldav or carddav")),
                body.findLine("name").orElse(""),
                text.apply("address"),
                text.apply("user"),
                text.apply("password"),
                body.find("allowUnencrypted", Boolean.class).orElse(false),
                text.apply("certificate"),
                body.find("folders", JsonArray.class, "a list of strings", hasStrings).stream()
                        .flatMap(JsonArray::stream)
                        .map(String::valueOf)
                        .toList(),
                body.parse("since", "a date such as 2025-01-31", LocalDate::parse),
                body.find(
                                "oauth",
                                JsonObject.class,
                                "an object with the strings clientId and tenant",
                                ConnectionRoutes::isClient)
                        .map(client -> new ConnectionSettings.OAuthClient(
                                client.getString("clientId", ""), client.getString("tenant", ""))));
    }

    private static boolean isClient(JsonObject client) {
        return client.stream()
                .allMatch(field -> field.getKey().matches("clientId|tenant") && field.getValue() instanceof String);
    }

    private static String readTicket(BodyFields body) {
        return body.find("ticket", String.class).orElse("");
    }

    private static UUID readId(RoutingContext ctx) {
        return Params.readId(ctx, () -> Params.malformed("id", "must be an ID from /api/connections."));
    }

    private static Owner owner(RoutingContext ctx) {
        return Caller.of(ctx).owner();
    }

    private static void send(RoutingContext ctx, int status, Future<? extends Record> result) {
        Responses.reply(ctx, status, result.map(RecordJson::write));
    }
}
