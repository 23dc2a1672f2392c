package datapunk.lake.web.password;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.account.PasswordApi;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.OpenAccess;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Supplier;

/** Lets an account set, change and remove its password. A stolen session alone can do none of these for long. */
public final class PasswordRoutes {
    private static final String PATH = "/api/password";
    private static final String CURRENT = PasswordConfirmation.CURRENT;
    private static final Fault OPEN = Fault.user(
            "lake-open",
            "An open lake (lake.open, --open or the demo) has no sign-in, so it cannot have passwords. Restart it without that setting.");

    private final Bus bus;
    private final PasswordHasher hasher;
    private final PasswordConfirmation confirmation;
    private final OpenAccess access;

    /** Routes that ask over this bus. */
    public PasswordRoutes(Bus bus, PasswordHasher hasher, OpenAccess access) {
        this.bus = bus;
        this.hasher = hasher;
        this.confirmation = new PasswordConfirmation(bus, hasher);
        this.access = access;
    }

    /** Adds the routes, which need a sign-in. */
    public void add(Router router) {
        router.get(PATH).handler(ctx -> Responses.reply(ctx, describe(Caller.of(ctx))));
        router.put(PATH).handler(PasswordBody.receiver()).handler(this::set);
        router.post(PATH + "/delete").handler(PasswordBody.receiver()).handler(this::remove);
    }

    private void set(RoutingContext ctx) {
        var body = PasswordBody.read(ctx, "password", CURRENT);
        String password = body.require("password", String.class);
        PasswordRules.require(password, Caller.of(ctx).account().name());
        change(ctx, body, () -> hasher.hashNew(Caller.of(ctx).owner(), password).map(Optional::of));
    }

    private void remove(RoutingContext ctx) {
        change(ctx, PasswordBody.read(ctx, CURRENT), () -> Future.succeededFuture(Optional.empty()));
    }

    private void change(RoutingContext ctx, BodyFields body, Supplier<Future<Optional<String>>> newHash) {
        if (access.isOpen()) {
            throw OPEN.exception();
        }
        Caller caller = Caller.of(ctx);
        Responses.reply(
                ctx,
                confirmation
                        .requireUnlessRecent(ctx, body)
                        .compose(_ -> newHash.get())
                        .compose(hash -> store(ctx, hash))
                        .compose(_ -> describe(caller)));
    }

    private Future<PasswordApi.Changed> store(RoutingContext ctx, Optional<String> hash) {
        Caller caller = Caller.of(ctx);
        return bus.ask(
                        PasswordApi.CHANGE,
                        new PasswordApi.Change(
                                caller.account(), caller.secretHash().orElse(""), hash))
                .onSuccess(changed -> {
                    if (changed.hadPassword()) {
                        record(ctx, hash.isPresent() ? AuditAction.PASSWORD_CHANGED : AuditAction.PASSWORD_REMOVED);
                    } else if (hash.isPresent()) {
                        record(ctx, AuditAction.PASSWORD_SET);
                    }
                });
    }

    private void record(RoutingContext ctx, AuditAction action) {
        Audit.record(bus, ctx, Caller.of(ctx).owner(), action, "");
    }

    private Future<JsonObject> describe(Caller caller) {
        return confirmation
                .readStatus(caller)
                .map(status -> new JsonObject()
                        .put("name", caller.account().name())
                        .put(
                                "changed",
                                status.password()
                                        .map(stored -> stored.changed().toString())
                                        .orElse(null))
                        .put("currentNeeded", !status.confirmed()));
    }
}
