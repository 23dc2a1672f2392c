package datapunk.lake.web.auth;

import static datapunk.lake.web.request.BodyFields.malformed;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.KeyApi;
import datapunk.lake.bus.store.KeyApi.ApiKey;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates, lists and revokes read-only API keys. */
public final class KeyRoutes {
    private static final int KEY_BYTES = 32;
    /** Ten years, with their leap days. */
    private static final Duration MAX_VALIDITY = Duration.ofDays(3653);

    private static final String KINDS =
            Stream.of(KindGroup.values()).map(KindGroup::code).collect(Collectors.joining(", "));

    private final Bus bus;

    /** Routes that call the store over this bus. */
    public KeyRoutes(Bus bus) {
        this.bus = bus;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.get("/api/keys").handler(this::list);
        router.post("/api/keys").handler(JsonBody.receiver()).handler(this::create);
        router.delete("/api/keys/:id").handler(this::revoke);
    }

    private void list(RoutingContext ctx) {
        bus.ask(KeyApi.LIST, new KeyApi.ListKeys(Caller.of(ctx).owner()))
                .map(all ->
                        new JsonArray(all.keys().stream().map(KeyRoutes::json).toList()))
                .onComplete(keys -> Responses.reply(ctx, JsonObject.of("keys", keys)), ctx::fail);
    }

    private void create(RoutingContext ctx) {
        var body = BodyFields.read(ctx)
                .explain("A key has only the fields \"name\", \"kinds\" and \"expires\".")
                .allow("name", "kinds", "expires");
        String secret = Authenticator.KEY_PREFIX + Token.random(KEY_BYTES);
        var request = new KeyApi.CreateKey(
                Caller.of(ctx).owner(),
                name(body),
                readKinds(body, "A key"),
                Token.of(secret).hex(),
                readExpiry(body));
        bus.ask(KeyApi.CREATE, request)
                .onSuccess(key -> Audit.record(bus, ctx, request.owner(), AuditAction.API_KEY_CREATED, key.name()))
                .onSuccess(_ -> ctx.response().setStatusCode(201))
                .onComplete(key -> Responses.reply(ctx, json(key).put("key", secret)), ctx::fail);
    }

    private void revoke(RoutingContext ctx) {
        var unknown = Fault.missing("api-key-not-found", "API key not found. Use an ID from GET /api/keys.");
        UUID id = Params.readId(ctx, unknown::exception);
        bus.ask(KeyApi.REVOKE, new KeyApi.RevokeKey(Caller.of(ctx).owner(), id))
                .onSuccess(
                        key -> Audit.record(bus, ctx, key.account().owner(), AuditAction.API_KEY_REVOKED, key.name()))
                .onComplete(_ -> ctx.response().setStatusCode(204).end(), ctx::fail);
    }

    private static String name(BodyFields body) {
        String usage = "A key needs a name of 1 to 100 characters, without control characters.";
        return body.explain(usage)
                .findLine("name")
                .filter(name -> !name.isEmpty())
                .orElseThrow(() -> malformed(usage));
    }

    /** Reads the field {@code kinds}. The reader, such as "A key", begins the sentence that explains a mistake. */
    public static List<KindGroup> readKinds(BodyFields body, String reader) {
        String usage = reader + " needs a list of the kinds of data that it may read. Choose from: " + KINDS + ".";
        JsonArray codes = body.explain(usage).require("kinds", JsonArray.class, list -> !list.isEmpty());
        return codes.stream()
                .map(String::valueOf)
                .map(code -> KindGroup.of(code)
                        .orElseThrow(() -> Fault.user(
                                        "kind-unknown",
                                        "Unknown kind of data \"" + code + "\". Choose from: " + KINDS + ".")
                                .exception()))
                .distinct()
                .sorted()
                .toList();
    }

    private static Optional<Instant> readExpiry(BodyFields body) {
        String advice = " Omit it for a key that never expires.";
        Optional<Instant> expires = body.explain("expires must be a timestamp such as 2030-01-31T00:00:00Z." + advice)
                .parse("expires", "a timestamp", text -> Instant.parse(text).truncatedTo(ChronoUnit.SECONDS));
        Instant now = Instant.now();
        if (expires.stream().anyMatch(time -> !time.isAfter(now) || time.isAfter(now.plus(MAX_VALIDITY)))) {
            throw malformed("expires must be in the future, by at most 10 years." + advice);
        }
        return expires;
    }

    private static JsonObject json(ApiKey key) {
        return new JsonObject()
                .put("id", key.id().toString())
                .put("name", key.name())
                .put(
                        "kinds",
                        new JsonArray(key.kinds().stream().map(KindGroup::code).toList()))
                .put("created", key.created().toString())
                .put("last_used", key.lastUsed().map(Instant::toString).orElse(null))
                .put("expires", key.expires().map(Instant::toString).orElse(null))
                .put(
                        "expired",
                        key.expires()
                                .filter(time -> !time.isAfter(Instant.now()))
                                .isPresent());
    }
}
