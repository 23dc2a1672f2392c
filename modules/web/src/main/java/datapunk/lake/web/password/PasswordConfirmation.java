package datapunk.lake.web.password;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.account.PasswordApi;
import datapunk.lake.bus.store.account.PasswordApi.Status;
import datapunk.lake.bus.store.audit.SignInMethod;
import datapunk.lake.edge.PasswordLimits.Outcome;
import datapunk.lake.web.auth.Audit;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.auth.Client;
import datapunk.lake.web.auth.Token;
import datapunk.lake.web.request.BodyFields;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** Confirms that a signed-in caller knows the account's password or its access token. */
public record PasswordConfirmation(Bus bus, PasswordHasher hasher) {
    /** The field of a request that holds the password or the token. */
    public static final String CURRENT = "current";

    private static final Fault UNCONFIRMED = Fault.user(
            "sign-in-stale",
            "To confirm that it is you, send your current password or your access token in \"current\".");
    private static final Fault WRONG =
            Fault.user("password-wrong", "The current password or access token is wrong. Nothing was changed.");

    /** Succeeds if the text is either of them. A wrong one counts as a failed sign-in; fault {@code password-wrong}. */
    public Future<Done> require(RoutingContext ctx, String current) {
        Caller caller = Caller.of(ctx);
        return hasher.attempt(
                        Client.of(ctx).address(),
                        caller.account().name(),
                        () -> matches(caller, current),
                        right -> right ? Outcome.RIGHT : Outcome.WRONG)
                .map(right -> {
                    if (!right) {
                        Audit.recordFailure(bus, ctx, Optional.of(caller.owner()), SignInMethod.PASSWORD);
                        throw WRONG.exception();
                    }
                    return Done.DONE;
                });
    }

    /** Checks the field {@link #CURRENT}, which a token or a recent sign-in by link may omit; fault {@code sign-in-stale}. */
    public Future<Done> requireUnlessRecent(RoutingContext ctx, BodyFields body) {
        return body.find(CURRENT, String.class)
                .map(current -> require(ctx, current))
                .orElseGet(() -> readStatus(Caller.of(ctx))
                        .compose(status -> status.confirmed()
                                ? Future.succeededFuture(Done.DONE)
                                : Future.failedFuture(UNCONFIRMED.exception())));
    }

    /** Reads the caller's password, and whether the caller may change it without knowing it. */
    public Future<Status> readStatus(Caller caller) {
        return read(caller, "");
    }

    private Future<Boolean> matches(Caller caller, String current) {
        String asToken = Token.of(current.strip()).hex();
        return read(caller, asToken)
                .compose(status -> status.password()
                        .filter(_ -> !status.tokenMatches())
                        .map(stored -> hasher.hash(current, stored.settings())
                                .map(hash -> stored.matches(Token.of(hash).hex())))
                        .orElseGet(() -> Future.succeededFuture(status.tokenMatches())));
    }

    private Future<Status> read(Caller caller, String tokenHash) {
        return bus.ask(
                PasswordApi.READ,
                new PasswordApi.ReadStatus(caller.owner(), caller.secretHash().orElse(""), tokenHash));
    }
}
