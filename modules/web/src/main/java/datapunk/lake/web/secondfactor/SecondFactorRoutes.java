package datapunk.lake.web.secondfactor;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.connections.SecondFactorApi;
import datapunk.lake.bus.connections.SecondFactorApi.CheckCode;
import datapunk.lake.bus.connections.SecondFactorApi.CheckedCode;
import datapunk.lake.bus.connections.SecondFactorApi.FactorOwner;
import datapunk.lake.bus.connections.SecondFactorApi.Purpose;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.OpenAccess;
import datapunk.lake.web.auth.OwnerOnly;
import datapunk.lake.web.auth.SecondFactorCheck;
import datapunk.lake.web.auth.SignInHandler;
import datapunk.lake.web.devices.QrCodes;
import datapunk.lake.web.password.PasswordBody;
import datapunk.lake.web.password.PasswordConfirmation;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns an account's second factor on and off, and lets the administrator require or reset it. */
public record SecondFactorRoutes(Bus bus, PasswordConfirmation passwords, OpenAccess access) {
    private static final String PATH = "/api/second-factor";
    private static final String PASSWORD = "password";
    private static final String ISSUER = "Datapunk Lake";
    private static final Fault OPEN = Fault.user(
            "lake-open",
            "An open lake (lake.open, --open or the demo) has no sign-in, so it cannot have a second factor. Restart it"
                    + " without that setting.");
    private static final Fault NO_PASSWORD =
            Fault.user("password-needed", "A second factor protects a password. Set a password first.");
    private static final Fault OFF = Fault.user("second-factor-off", "This account has no second factor.");

    /** Lets a member who lacks a required second factor set it up, choose how to sign in, or sign out. */
    public static void admitForSetUp(Router router) {
        Stream.of(
                        router.get(PATH),
                        router.post(PATH + "/setup"),
                        router.post(PATH + "/enable"),
                        router.get("/api/password"),
                        router.put("/api/password"),
                        router.get("/api/oidc/identities"),
                        router.post("/api/oidc/link/start"),
                        router.post("/api/oidc/link"),
                        router.delete("/api/session"))
                .forEach(route -> route.handler(SignInHandler::admitForSetUp));
    }

    /** Adds the routes, which need a sign-in. */
    public void add(Router router) {
        router.get(PATH).handler(ctx -> Responses.reply(ctx, describe(ctx)));
        router.post(PATH + "/reset").handler(ctx -> Responses.reply(ctx, reset(ctx)));
        serve(router.post(PATH + "/setup"), this::begin);
        serve(router.post(PATH + "/enable").handler(PasswordBody.receiver()), this::enable);
        serve(router.post(PATH + "/disable").handler(PasswordBody.receiver()), this::disable);
        serve(router.post(PATH + "/recovery-codes").handler(PasswordBody.receiver()), this::renewRecoveryCodes);
        serve(
                router.put(PATH + "/requirement")
                        .handler(JsonBody.receiver())
                        .handler(new OwnerOnly(Owner.ADMINISTRATOR)),
                this::require);
    }

    private void serve(Route route, Function<RoutingContext, Future<JsonObject>> action) {
        route.handler(ctx -> {
            if (access.isOpen()) {
                throw OPEN.exception();
            }
            Responses.reply(ctx, action.apply(ctx));
        });
    }

    private Future<JsonObject> begin(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        return passwords
                .readStatus(caller)
                .map(status -> status.password().orElseThrow(NO_PASSWORD::exception))
                .compose(_ -> bus.ask(
                        SecondFactorApi.BEGIN,
                        new SecondFactorApi.BeginFactor(
                                caller.owner(), caller.secretHash().orElse(""))))
                .map(secret -> {
                    // A colon ends the issuer, also if it is escaped.
                    String name = caller.account().name().replace(':', ' ');
                    String uri = "otpauth://totp/" + escape(ISSUER) + ":" + escape(name) + "?secret=" + secret.base32()
                            + "&issuer=" + escape(ISSUER);
                    return JsonObject.of("secret", secret.base32(), "uri", uri, "qr", QrCodes.encodeRows(uri));
                });
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Future<JsonObject> enable(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        return confirmPassword(ctx)
                .compose(code -> bus.ask(
                        SecondFactorApi.ENABLE,
                        new SecondFactorApi.EnableFactor(
                                caller.account(), caller.secretHash().orElse(""), code)))
                .map(checked -> SecondFactorCheck.requireAccepted(ctx, checked))
                .onSuccess(_ -> record(ctx, AuditAction.SECOND_FACTOR_ENABLED))
                .map(SecondFactorRoutes::listRecoveryCodes);
    }

    private Future<JsonObject> disable(RoutingContext ctx) {
        return useCode(ctx, Purpose.DISABLE)
                .onSuccess(_ -> record(ctx, AuditAction.SECOND_FACTOR_DISABLED))
                .compose(_ -> describe(ctx));
    }

    private Future<JsonObject> renewRecoveryCodes(RoutingContext ctx) {
        return useCode(ctx, Purpose.RENEW_RECOVERY_CODES)
                .onSuccess(_ -> record(ctx, AuditAction.RECOVERY_CODES_RENEWED))
                .map(SecondFactorRoutes::listRecoveryCodes);
    }

    private Future<CheckedCode> useCode(RoutingContext ctx, Purpose purpose) {
        return confirmPassword(ctx)
                .compose(code -> SecondFactorCheck.require(
                        bus, ctx, new CheckCode(Caller.of(ctx).owner(), code, purpose)))
                .compose(checked -> checked.verdict() == SecondFactorApi.Verdict.OFF
                        ? Future.failedFuture(OFF.exception())
                        : Future.succeededFuture(checked));
    }

    /** Returns the body's code once its password is confirmed, so that a wrong password uses up no code. */
    private Future<String> confirmPassword(RoutingContext ctx) {
        BodyFields body = PasswordBody.read(ctx, PASSWORD, SecondFactorCheck.CODE);
        String code = body.require(SecondFactorCheck.CODE, String.class, Predicate.not(String::isBlank));
        return passwords.require(ctx, body.require(PASSWORD, String.class)).map(code);
    }

    private Future<JsonObject> reset(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        if (!caller.local()) {
            throw Fault.user(
                            "local-key-needed",
                            "A second factor can only be reset on the server. Run: " + CommandName.withoutDirectories()
                                    + " second-factor reset")
                    .exception();
        }
        return bus.ask(SecondFactorApi.RESET, new FactorOwner(caller.owner()))
                .onSuccess(before -> before.enabled().ifPresent(_ -> record(ctx, AuditAction.SECOND_FACTOR_RESET)))
                .compose(_ -> describe(ctx));
    }

    private Future<JsonObject> require(RoutingContext ctx) {
        boolean required = BodyFields.read(ctx).allow("required").require("required", Boolean.class);
        return bus.ask(SecondFactorApi.REQUIRE, new SecondFactorApi.RequireFactor(required))
                .onSuccess(_ ->
                        record(ctx, required ? AuditAction.SECOND_FACTOR_REQUIRED : AuditAction.SECOND_FACTOR_OPTIONAL))
                .compose(_ -> describe(ctx));
    }

    private Future<JsonObject> describe(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        return bus.ask(SecondFactorApi.STATUS, new FactorOwner(caller.owner()))
                .map(status -> new JsonObject()
                        .put("name", caller.account().name())
                        .put("enabled", status.enabled().map(Instant::toString).orElse(null))
                        .put("recoveryCodesLeft", status.recoveryCodesLeft())
                        .put("keyMissing", status.keyMissing())
                        .put("requiredForMembers", status.requiredForMembers()));
    }

    private static JsonObject listRecoveryCodes(CheckedCode checked) {
        return JsonObject.of("recoveryCodes", new JsonArray(checked.recoveryCodes()));
    }

    private void record(RoutingContext ctx, AuditAction action) {
        Audit.record(bus, ctx, Caller.of(ctx).owner(), action, "");
    }
}
