package datapunk.lake.web.account;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.model.Owner;
import datapunk.lake.model.account.Home;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import datapunk.lake.web.shards.KnownShards;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lets the administrator list, add, invite, disable, enable, reset and delete members; on a coordinator, those of all shards. */
public final class AccountRoutes {
    private static final String PATH = "/api/accounts";
    private static final String INVITATION = "invitation";
    private static final String ACCOUNTS = "accounts";

    private final Bus bus;
    private final Owner administrator;
    private final boolean open;
    private final KnownShards shards;
    private final LocalMembers local;

    /**
     * Routes that ask over this bus.
     *
     * @param open whether the lake needs no token, and so cannot have members
     */
    public AccountRoutes(Bus bus, Owner administrator, boolean open, KnownShards shards, LocalMembers local) {
        this.bus = bus;
        this.administrator = administrator;
        this.open = open;
        this.shards = shards;
        this.local = local;
    }

    /** Adds the administrator's routes, and those with which any account changes its own profile. */
    public void add(Router router) {
        respond(router.put("/api/display-name").handler(JsonBody.receiver()), this::setDisplayName);
        respond(router.put("/api/checklist").handler(JsonBody.receiver()), this::setChecklist);
        serve(router.get(PATH), _ -> list());
        serve(
                router.post(PATH).handler(JsonBody.receiver()),
                ctx -> addMember(ctx).onSuccess(_ -> ctx.response().setStatusCode(201)));
        for (String action : List.of(INVITATION, "reset")) {
            serve(
                    router.post(PATH + "/:id/" + action).handler(JsonBody.receiver()),
                    ctx -> act(action, member(ctx), optionalBody(ctx)));
        }
        for (String action : List.of("disable", "enable")) {
            serve(router.post(PATH + "/:id/" + action), ctx -> act(action, member(ctx), new JsonObject()));
        }
        serve(router.get(PATH + "/:id/contents"), ctx -> act("contents", member(ctx), new JsonObject()));
        serve(
                router.post(PATH + "/:id/delete").handler(JsonBody.receiver()),
                ctx -> act("delete", member(ctx), BodyFields.read(ctx).json())
                        .onSuccess(_ -> ctx.response().setStatusCode(202)));
    }

    /** Adds the routes with which the coordinator manages this shard's members. They must follow {@code PeerRoutes}. */
    public void addForCoordinator(Router router) {
        String path = Peers.PATH + "/accounts";
        respond(router.get(path), _ -> local.list().map(AccountRoutes::wrap));
        respond(
                router.put(path + "/:id").handler(JsonBody.receiver()),
                ctx -> local.add(
                        member(ctx), new AccountRequest(BodyFields.read(ctx).json(), AccountRequest.NAME).name()));
        respond(
                router.post(path + "/:id/:action").handler(JsonBody.receiver()),
                ctx -> local.act(Params.path(ctx, "action"), member(ctx), optionalBody(ctx)));
    }

    private void serve(Route route, Function<RoutingContext, Future<JsonObject>> action) {
        respond(route.handler(new OwnerOnly(administrator)), action);
    }

    private static void respond(Route route, Function<RoutingContext, Future<JsonObject>> action) {
        route.handler(ctx -> Responses.reply(ctx, action.apply(ctx)));
    }

    private Future<JsonObject> setDisplayName(RoutingContext ctx) {
        var body = BodyFields.read(ctx);
        Seen seen = Seen.takeFrom(body.json());
        String typed = body.allow("displayName").require("displayName", String.class);
        Optional<String> name = typed.isBlank() ? Optional.empty() : Optional.of(AccountRequest.parseName(typed));
        return bus.ask(
                        AccountApi.SET_DISPLAY_NAME,
                        new AccountApi.SetDisplayName(Caller.of(ctx).owner(), name, seen))
                .map(RecordJson::write);
    }

    private Future<JsonObject> setChecklist(RoutingContext ctx) {
        boolean dismissed = BodyFields.read(ctx).allow("dismissed").require("dismissed", Boolean.class);
        return bus.ask(
                        AccountApi.SET_CHECKLIST,
                        new AccountApi.SetChecklist(Caller.of(ctx).owner(), dismissed))
                .map(RecordJson::write);
    }

    private Future<JsonObject> list() {
        return shards.refresh()
                .compose(peers -> peers.isCoordinator() ? listAll() : local.list())
                .map(AccountRoutes::wrap);
    }

    private Future<List<JsonObject>> listAll() {
        return bus.ask(ShardsApi.LIST_MEMBERS, Done.DONE)
                .map(found -> new JsonObject(found.json())
                        .getJsonArray(ACCOUNTS).stream().map(JsonObject.class::cast))
                .compose(elsewhere -> local.list()
                        .map(here -> Stream.concat(here.stream(), elsewhere)
                                .sorted(Comparator.comparing(account -> account.getInteger("id")))
                                .toList()));
    }

    private static JsonObject wrap(List<JsonObject> accounts) {
        return JsonObject.of(ACCOUNTS, new JsonArray(accounts));
    }

    private Future<JsonObject> addMember(RoutingContext ctx) {
        requireSignIn();
        var request = new AccountRequest(
                BodyFields.read(ctx).json(), AccountRequest.NAME, AccountRequest.SECONDS, AccountRequest.HOME);
        JsonObject invitation =
                JsonObject.of(AccountRequest.SECONDS, (int) request.validity().toSeconds());
        String name = request.name();
        Optional<Home> home = request.home();
        return shards.refresh()
                .compose(peers -> peers.isSharded() || home.isPresent()
                        ? bus.ask(ShardsApi.PLACE, new ShardsApi.PlaceMember(name, home))
                                .map(ShardsApi.PlacedMember::owner)
                        : local.add(name))
                .onSuccess(member -> Audit.recordAbout(bus, ctx, member, AuditAction.ACCOUNT_ADDED, ""))
                .compose(member -> act(INVITATION, member, invitation));
    }

    private Future<JsonObject> act(String action, Owner member, JsonObject body) {
        return shards.refresh()
                .compose(peers -> peers.isCoordinator()
                        ? bus.ask(ShardsApi.RELAY, new ShardsApi.MemberAction(member, action, body.encode()))
                                .map(ShardsApi.Relayed::json)
                        : Future.succeededFuture(Optional.<String>empty()))
                .compose(relayed -> relayed.map(json -> Future.succeededFuture(new JsonObject(json)))
                        .orElseGet(() -> local.act(action, member, body)));
    }

    private void requireSignIn() {
        if (open) {
            throw Fault.user(
                            "lake-open",
                            "An open lake (lake.open, --open or the demo) treats everyone as the administrator, so it"
                                    + " cannot have members. Restart it without that setting.")
                    .exception();
        }
    }

    private static JsonObject optionalBody(RoutingContext ctx) {
        return BodyFields.readOptional(ctx).json();
    }

    /** The account in the path. A browser must not be able to sign others in as the administrator. */
    private Owner member(RoutingContext ctx) {
        requireSignIn();
        String id = ctx.pathParam("id");
        if (id == null || !id.matches("[1-9]\\d{0,8}")) {
            throw LocalMembers.UNKNOWN.exception();
        }
        var member = new Owner(Integer.parseInt(id));
        if (member.equals(administrator)) {
            throw Fault.user(
                            "account-is-administrator",
                            "The administrator cannot be invited, disabled, reset or deleted. For a sign-in link, run on the server: "
                                    + CommandName.withoutDirectories() + " link")
                    .exception();
        }
        return member;
    }
}
