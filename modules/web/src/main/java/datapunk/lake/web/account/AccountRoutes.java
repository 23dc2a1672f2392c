package datapunk.lake.web.account;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.account.AccountApi.AccountStatus;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.web.api.LedgerJson;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.auth.Token;
import datapunk.lake.web.devices.PhoneAddress;
import datapunk.lake.web.problem.JsonBody;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** Lets the administrator list, add, invite, disable, enable, reset and delete members. */
public final class AccountRoutes {
    private static final Logger LOG = Logger.getLogger(AccountRoutes.class.getName());
    private static final String PATH = "/api/accounts";
    private static final Fault UNKNOWN =
            Fault.missing("account-unknown", "Account not found. Use an ID from GET " + PATH + ".");

    private final Bus bus;
    private final Owner administrator;
    private final boolean open;
    private final Supplier<PhoneAddress> address;
    private final DeletionVerticle deletions;

    /**
     * Routes that ask the store over this bus.
     *
     * @param open whether the lake needs no token, and so cannot have members
     * @param address where other people find the lake
     */
    public AccountRoutes(
            Bus bus, Owner administrator, boolean open, Supplier<PhoneAddress> address, DeletionVerticle deletions) {
        this.bus = bus;
        this.administrator = administrator;
        this.open = open;
        this.address = address;
        this.deletions = deletions;
    }

    /** Adds the routes. */
    public void add(Router router) {
        serve(router.get(PATH), _ -> list());
        serve(router.post(PATH).handler(JsonBody.receiver()), this::addMember);
        serve(
                router.post(PATH + "/:id/invitation").handler(JsonBody.receiver()),
                ctx -> invite(member(ctx), validity(ctx)));
        serve(router.post(PATH + "/:id/reset").handler(JsonBody.receiver()), ctx -> reset(member(ctx), validity(ctx)));
        serve(router.post(PATH + "/:id/disable"), ctx -> setDisabled(member(ctx), true));
        serve(router.post(PATH + "/:id/enable"), ctx -> setDisabled(member(ctx), false));
        serve(router.get(PATH + "/:id/contents"), ctx -> count(member(ctx)));
        serve(router.post(PATH + "/:id/delete").handler(JsonBody.receiver()), this::delete);
    }

    private void serve(Route route, Function<RoutingContext, Future<JsonObject>> action) {
        route.handler(new OwnerOnly(administrator)).handler(ctx -> {
            ctx.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            action.apply(ctx).compose(ctx::json).onFailure(ctx::fail);
        });
    }

    private Future<JsonObject> list() {
        return bus.ask(AccountApi.LIST, new StoreApi.ListAccounts())
                .map(all -> JsonObject.of(
                        "accounts",
                        new JsonArray(all.accounts().stream().map(this::json).toList())));
    }

    private Future<JsonObject> addMember(RoutingContext ctx) {
        requireSignIn();
        var request = new AccountRequest(JsonBody.of(ctx), AccountRequest.NAME, AccountRequest.SECONDS);
        Duration validity = request.validity();
        return bus.ask(AccountApi.ADD, new AccountApi.AddMember(request.name()))
                .onSuccess(account -> log("added", account.owner()))
                .compose(account -> invite(account.owner(), validity))
                .map(added -> {
                    ctx.response().setStatusCode(201);
                    return added;
                });
    }

    private Future<JsonObject> invite(Owner member, Duration validity) {
        String code = Token.randomCode();
        Instant expires = Instant.now().plus(validity);
        PhoneAddress lake = address.get();
        return bus.ask(
                        AccountApi.INVITE,
                        new AccountApi.InviteMember(member, Token.of(code).hex(), validity))
                .onSuccess(_ -> log("invited", member))
                .map(status -> JsonObject.of(
                        "account",
                        json(status),
                        "invitation",
                        new JsonObject()
                                .put("code", code)
                                .put("url", lake.url() + "/#invitation=" + code)
                                .put("reach", LedgerJson.status(lake.reach()))
                                .put(
                                        "expires",
                                        status.invitationExpires()
                                                .orElse(expires)
                                                .toString())));
    }

    private Future<JsonObject> reset(Owner member, Duration validity) {
        return bus.ask(AccountApi.RESET, new AccountApi.ResetMember(member))
                .onSuccess(_ -> log("reset", member))
                .compose(_ -> invite(member, validity));
    }

    private Future<JsonObject> setDisabled(Owner member, boolean disabled) {
        return bus.ask(AccountApi.SET_DISABLED, new AccountApi.SetDisabled(member, disabled))
                .onSuccess(_ -> log(disabled ? "disabled" : "enabled", member))
                .map(status -> JsonObject.of("account", json(status)));
    }

    private Future<JsonObject> count(Owner member) {
        return find(member)
                .compose(status -> bus.ask(PurgeApi.COUNT, new PurgeApi.ForAccount(member))
                        .compose(rows -> deletions.filesOf(member).countBytes().map(bytes -> json(rows, bytes)))
                        .map(contents -> JsonObject.of("account", json(status), "contents", contents)));
    }

    /** The name guards against a wrong ID. Names never change, so it can be checked beforehand. */
    private Future<JsonObject> delete(RoutingContext ctx) {
        Owner member = member(ctx);
        var request = new AccountRequest(JsonBody.of(ctx), AccountRequest.NAME);
        return find(member)
                .compose(status -> {
                    request.requireName(status.account().name());
                    return bus.ask(AccountApi.DELETE, new AccountApi.DeleteMember(member));
                })
                .map(status -> {
                    log("deleting", member);
                    ctx.response().setStatusCode(202);
                    return JsonObject.of("account", json(status));
                });
    }

    private Future<AccountStatus> find(Owner member) {
        return bus.ask(AccountApi.LIST, new StoreApi.ListAccounts())
                .map(all -> all.accounts().stream()
                        .filter(status -> status.account().owner().equals(member))
                        .findFirst()
                        .orElseThrow(UNKNOWN::exception));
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

    private static Duration validity(RoutingContext ctx) {
        JsonObject body = ctx.body().isEmpty() ? new JsonObject() : JsonBody.of(ctx);
        return new AccountRequest(body, AccountRequest.SECONDS).validity();
    }

    /** The account in the path. A browser must not be able to sign others in as the administrator. */
    private Owner member(RoutingContext ctx) {
        requireSignIn();
        String id = ctx.pathParam("id");
        if (id == null || !id.matches("[1-9]\\d{0,8}")) {
            throw UNKNOWN.exception();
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

    private JsonObject json(AccountStatus status) {
        Owner owner = status.account().owner();
        boolean isAdministrator = owner.equals(administrator);
        return new JsonObject()
                .put("id", owner.shard())
                .put("name", status.account().name())
                .put("role", isAdministrator ? "administrator" : "member")
                .put("state", LedgerJson.status(status.state()))
                .put("created", status.created().toString())
                .put("lastUsed", status.lastUsed().map(Instant::toString).orElse(null))
                .put(
                        "invitationExpires",
                        status.invitationExpires()
                                .filter(_ -> !isAdministrator)
                                .map(Instant::toString)
                                .orElse(null))
                .put("problem", deletions.problem(owner).orElse(null));
    }

    private static JsonObject json(PurgeApi.Contents rows, long uploadedBytes) {
        return new JsonObject()
                .put("points", rows.points())
                .put("measurements", rows.measurements())
                .put("items", rows.items())
                .put("edits", rows.edits())
                .put("imports", rows.imports())
                .put("devices", rows.devices())
                .put("uploadedBytes", uploadedBytes);
    }

    private static void log(String change, Owner member) {
        LOG.info(() -> "event=account-" + change + " account=" + member.shard());
    }
}
