package datapunk.lake.web.auth;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreApi.Account;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Accepts requests with an access token or the secret of a session, and every request when the lake is open. Both are
 * sent as bearer. Browsers can set no header on a WebSocket, so there it may also be a subprotocol. A read-only
 * API key is accepted only after {@link #admitKeys}, and is never replaced by the full access of an open lake.
 */
public final class SignInHandler implements Handler<RoutingContext> {
    /** Prefix of the subprotocol that carries a secret. */
    static final String PROTOCOL = "lake.secret.";

    private static final String KEYS_ADMITTED = SignInHandler.class.getName();
    private static final String SET_UP_ADMITTED = KEYS_ADMITTED + ".setUp";
    private static final Fault KEY_FORBIDDEN =
            Fault.user("api-key-forbidden", "A read-only API key does not work on this route. Use the access token.");
    private static final Fault KEY_WITHOUT_SCHEME =
            Fault.user("token-missing", "Send the API key as \"Authorization: Bearer KEY\".");

    private static final int MAX_TOKEN_LENGTH = 512;

    private final Authenticator authenticator;
    private final OpenAccess access;
    private final Caller anyone;
    private final WaitingUploads waiting =
            new WaitingUploads("database-busy", "Too many uploads are waiting for the database. Try again.");

    /** Checks tokens with this authenticator. @param owner who everyone is while the lake is open */
    public SignInHandler(Authenticator authenticator, OpenAccess access, Owner owner) {
        this.authenticator = authenticator;
        this.access = access;
        this.anyone = new Caller(new Account(owner, "owner"), false, Optional.empty());
    }

    @Override
    public void handle(RoutingContext ctx) {
        boolean reading = !ctx.request().isEnded();
        if (reading) {
            ctx.request().pause();
        }
        waiting.limit(ctx.request(), caller(ctx))
                .onComplete(
                        caller -> {
                            caller.attach(ctx);
                            if (reading) {
                                ctx.request().resume();
                            }
                            ctx.next();
                        },
                        ctx::fail);
    }

    /** Lets a read-only API key pass the sign-in that follows. The route must respect {@link Caller#allowed}. */
    public static void admitKeys(RoutingContext ctx) {
        ctx.put(KEYS_ADMITTED, true).next();
    }

    /** Lets a member who has yet to set up a required second factor pass the sign-in that follows. */
    public static void admitForSetUp(RoutingContext ctx) {
        ctx.put(SET_UP_ADMITTED, true).next();
    }

    /** The caller of a request; fails if it is not authenticated. */
    public Future<Caller> caller(RoutingContext ctx) {
        Optional<String> token = shownToken(ctx);
        String account = ctx.request().getHeader(Authenticator.ACCOUNT_HEADER);
        if (account != null) {
            return authenticator.authenticateFor(token.orElse(""), account);
        }
        if (token.isPresent() && token.get().startsWith(Authenticator.KEY_PREFIX)) {
            return ctx.get(KEYS_ADMITTED, false)
                    ? authenticator.authenticateKey(token.get())
                    : Future.failedFuture(KEY_FORBIDDEN.exception());
        }
        if (String.valueOf(ctx.request().getHeader(HttpHeaders.AUTHORIZATION)).contains(Authenticator.KEY_PREFIX)) {
            return Future.failedFuture(KEY_WITHOUT_SCHEME.exception());
        }
        return token.map(secret -> ctx.get(SET_UP_ADMITTED, false)
                        ? authenticator.authenticateForSetUp(secret)
                        : authenticator.authenticate(secret))
                .map(found -> found.recover(this::orAnyone))
                .orElseGet(() -> orAnyone(Fault.user(
                                "token-missing",
                                "Authentication required. Send the access token as \"Authorization: Bearer TOKEN\".")
                        .exception()));
    }

    private Future<Caller> orAnyone(Throwable error) {
        return Authenticator.isUnknown(error) && access.isOpen()
                ? Future.succeededFuture(anyone)
                : Future.failedFuture(error);
    }

    /** The bearer token of a request, or the secret in its subprotocols. */
    public static Optional<String> shownToken(RoutingContext ctx) {
        String header = ctx.request().getHeader(HttpHeaders.AUTHORIZATION);
        if (header != null && header.regionMatches(true, 0, "Bearer ", 0, 7)) {
            return plausible(header.substring(7).strip());
        }
        String protocols = ctx.request().getHeader("Sec-WebSocket-Protocol");
        return Stream.of((protocols == null ? "" : protocols).split(","))
                .map(String::strip)
                .filter(protocol -> protocol.startsWith(PROTOCOL))
                .findFirst()
                .flatMap(protocol -> plausible(protocol.substring(PROTOCOL.length())));
    }

    private static Optional<String> plausible(String secret) {
        return secret.isEmpty() || secret.length() > MAX_TOKEN_LENGTH ? Optional.empty() : Optional.of(secret);
    }
}
