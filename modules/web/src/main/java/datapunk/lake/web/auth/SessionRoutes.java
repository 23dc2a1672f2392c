package datapunk.lake.web.auth;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.connections.SecondFactorApi;
import datapunk.lake.bus.connections.SecondFactorApi.CheckCode;
import datapunk.lake.bus.connections.SecondFactorApi.Purpose;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.SessionApi;
import datapunk.lake.bus.store.SessionApi.CreateCode;
import datapunk.lake.bus.store.SessionApi.EndSessions;
import datapunk.lake.bus.store.SessionApi.ListSessions;
import datapunk.lake.bus.store.SessionApi.OpenSession;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.audit.SignInMethod;
import datapunk.lake.model.program.BuildCommit;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** Signing in and out, who is signed in, and the sessions of all browsers of an account. */
public final class SessionRoutes {
    private static final int BODY_LIMIT = 4096;
    private static final int CODE_LENGTH = Token.randomCode().length();
    private static final Duration CODE_VALIDITY = Duration.ofMinutes(15);
    private static final Duration HANDOVER_VALIDITY = Duration.ofMinutes(1);
    private final Bus bus;
    private final OpenAccess access;
    private final String version;
    private final Optional<String> commit = BuildCommit.read();

    /** Sessions that the store keeps, over this bus. @param access whether the lake needs no token */
    public SessionRoutes(Bus bus, OpenAccess access, String version) {
        this.bus = bus;
        this.access = access;
        this.version = version;
    }

    /** Adds the route that needs no sign-in. @param before gets each request once its body has been read */
    public void addPublic(Router router, Handler<RoutingContext> before) {
        router.post("/api/session")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(before)
                .handler(this::checkSecondFactor)
                .handler(this::signIn);
    }

    /** Adds the routes that need a sign-in. */
    public void add(Router router) {
        router.get("/api/session").handler(this::show);
        router.delete("/api/session").handler(this::signOut);
        router.post("/api/session/code").handler(this::createCode);
        router.post("/api/session/handover").handler(this::createHandover);
        router.get("/api/sessions").handler(this::list);
        router.delete("/api/sessions").handler(ctx -> end(ctx, Optional.empty(), Optional.empty()));
        router.delete("/api/sessions/:id").handler(this::endOne);
    }

    private void show(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        var account = new JsonObject()
                .put("id", caller.owner().shard())
                .put("name", caller.account().name());
        var session = JsonObject.of("account", account, "open", access.isOpen(), "version", version);
        commit.ifPresent(known -> session.put("commit", known));
        // The page must also open while the database is away.
        Responses.reply(
                ctx,
                bus.ask(AccountApi.READ_PROFILE, new AccountApi.ReadProfile(caller.owner()))
                        .map(found -> {
                            found.displayName().ifPresent(name -> account.put("displayName", name));
                            return session.put("checklistDismissed", found.checklistDismissed());
                        })
                        .otherwise(session));
    }

    /** An invitation also replaces a forgotten password, so it must not replace the second factor as well. */
    private void checkSecondFactor(RoutingContext ctx) {
        String token = token(ctx);
        if (token.length() != CODE_LENGTH) {
            ctx.next();
            return;
        }
        String code =
                BodyFields.read(ctx).find(SecondFactorCheck.CODE, String.class).orElse("");
        bus.ask(
                        SecondFactorApi.FIND_INVITED,
                        new SecondFactorApi.FindInvited(Token.of(token).hex()))
                .compose(invited -> invited.member()
                        .map(member ->
                                SecondFactorCheck.require(bus, ctx, new CheckCode(member, code, Purpose.SIGN_IN)))
                        .orElseGet(Future::succeededFuture))
                .onComplete(_ -> ctx.next(), ctx::fail);
    }

    private void signIn(RoutingContext ctx) {
        String secret = Token.randomSecret();
        String accessToken = Token.randomSecret();
        var asked = new OpenSession(
                Token.of(token(ctx)).hex(),
                Token.of(secret).hex(),
                BrowserName.of(ctx.request().getHeader(HttpHeaders.USER_AGENT)),
                Token.of(accessToken).hex());
        Responses.reply(
                ctx,
                bus.ask(SessionApi.OPEN, asked)
                        .andThen(result -> record(ctx, result))
                        .map(opened -> {
                            var json = new JsonObject().put("secret", secret);
                            return opened.tokenIssued() ? json.put("token", accessToken) : json;
                        }));
    }

    /** A refused secret names no account, and only its length tells a link's code from a token. */
    private void record(RoutingContext ctx, AsyncResult<SessionApi.SessionOpened> result) {
        if (result.succeeded()) {
            SessionApi.SessionOpened opened = result.result();
            opened.account().ifPresent(account -> Audit.recordSignIn(bus, ctx, account, opened.method()));
        } else if (Authenticator.isRefused(result.cause())) {
            SignInMethod method = token(ctx).length() == CODE_LENGTH ? SignInMethod.LINK : SignInMethod.TOKEN;
            Audit.recordFailure(bus, ctx, Optional.empty(), method);
        }
    }

    private void signOut(RoutingContext ctx) {
        Optional<String> secretHash = Caller.of(ctx).secretHash();
        if (secretHash.isEmpty()) {
            ctx.response().setStatusCode(204).end();
            return;
        }
        end(ctx, Optional.empty(), secretHash);
    }

    private void endOne(RoutingContext ctx) {
        var unknown = Fault.missing("session-unknown", "Session not found. List sessions with GET /api/sessions.");
        end(ctx, Optional.of(Params.readId(ctx, unknown::exception)), Optional.empty());
    }

    private void end(RoutingContext ctx, Optional<UUID> id, Optional<String> secretHash) {
        bus.ask(SessionApi.END, new EndSessions(Caller.of(ctx).owner(), id, secretHash))
                .compose(done -> ctx.response().setStatusCode(204).end())
                .onFailure(ctx::fail);
    }

    /** A session must not create codes: whoever has stolen one could make others from it. */
    private void createCode(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        if (!caller.local()) {
            throw Fault.user(
                            "local-key-needed",
                            "Sign-in links can only be created on the server. Run: " + CommandName.withoutDirectories()
                                    + " link")
                    .exception();
        }
        String code = Token.randomCode();
        var asked = new CreateCode(caller.owner(), Token.of(code).hex(), CODE_VALIDITY);
        Responses.reply(
                ctx,
                bus.ask(SessionApi.CREATE_CODE, asked)
                        .map(new JsonObject().put("code", code).put("seconds", CODE_VALIDITY.toSeconds())));
    }

    /** A session may create this code, because it only replaces that session's secret, and ends with it. */
    private void createHandover(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        String code = Token.randomCode();
        var asked = new SessionApi.CreateHandover(
                caller.secretHash().orElse(""),
                new CreateCode(caller.owner(), Token.of(code).hex(), HANDOVER_VALIDITY));
        Responses.reply(
                ctx,
                bus.ask(SessionApi.CREATE_HANDOVER, asked)
                        .map(JsonObject.of("code", code, "seconds", HANDOVER_VALIDITY.toSeconds())));
    }

    private void list(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        var asked = new ListSessions(caller.owner(), caller.secretHash().orElse(""));
        Responses.reply(ctx, bus.ask(SessionApi.LIST, asked).map(RecordJson::write));
    }

    /** The token or code in the body of a sign-in; fault {@code body-malformed}. */
    public static String token(RoutingContext ctx) {
        Fault usage = BodyFields.describe(
                "Send {\"token\": \"…\"} with the access token printed at the first start, or the code from"
                        + " a sign-in link.");
        return BodyFields.read(ctx.body().buffer(), usage)
                .require("token", String.class, token -> token.matches("[!-~]{1,512}"));
    }
}
