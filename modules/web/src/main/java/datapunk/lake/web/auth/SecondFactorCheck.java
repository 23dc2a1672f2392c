package datapunk.lake.web.auth;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.connections.SecondFactorApi;
import datapunk.lake.bus.connections.SecondFactorApi.CheckCode;
import datapunk.lake.bus.connections.SecondFactorApi.CheckedCode;
import datapunk.lake.bus.connections.SecondFactorApi.Verdict;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.audit.SignInMethod;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** Checks the code that a request has for an account's second factor, and records what it finds. */
public final class SecondFactorCheck {
    /** The field of a body that has the code. */
    public static final String CODE = "code";

    private static final Fault NEEDED = Fault.user(
            "second-factor-needed",
            "This account has a second factor. Also send a code from its authenticator app, or a recovery code, in"
                    + " \"code\".");
    private static final Fault MALFORMED = Fault.user(
            "second-factor-malformed",
            "A code from the authenticator app has 6 digits, and a recovery code has 16 letters and digits.");
    private static final Fault WRONG = Fault.user(
            "second-factor-wrong",
            "The code is wrong or has expired. If codes from the app keep failing, check the clocks of the phone and the server.");
    private static final Fault RECOVERY_USED = Fault.user(
            "recovery-code-used", "This recovery code has already been used. Each works only once, so use another.");
    private static final Fault USED =
            Fault.user("second-factor-used", "This code has already been used. Wait for the next one.");

    private SecondFactorCheck() {}

    /** Succeeds if the account has no second factor, or if the code is right, which uses it up. */
    public static Future<CheckedCode> require(Bus bus, RoutingContext ctx, CheckCode request) {
        return bus.ask(SecondFactorApi.CHECK, request).map(checked -> {
            record(bus, ctx, request.owner(), checked.verdict());
            return requireAccepted(ctx, checked);
        });
    }

    /** Returns the result of a check, or throws the fault for a code that was refused. */
    public static CheckedCode requireAccepted(RoutingContext ctx, CheckedCode checked) {
        return switch (checked.verdict()) {
            case OFF, ACCEPTED, RECOVERED -> checked;
            case NEEDED -> throw NEEDED.exception();
            case MALFORMED -> throw MALFORMED.exception();
            case WRONG -> throw WRONG.exception();
            case USED -> throw USED.exception();
            case RECOVERY_USED -> throw RECOVERY_USED.exception();
            case LIMITED -> {
                ctx.response().putHeader(HttpHeaders.RETRY_AFTER, Long.toString(checked.waitSeconds()));
                throw new Fault(
                                Fault.Category.CAPACITY,
                                "second-factor-limited",
                                "Too many wrong codes. Retry in " + checked.waitSeconds() + " s.")
                        .exception();
            }
            case KEY_MISSING ->
                throw Fault.user(
                                "second-factor-key-missing",
                                "The lake cannot check codes from the app, because the key of their secret is missing,"
                                        + " as it is after a restore elsewhere or a move. Use a recovery code, or ask"
                                        + " the administrator to run: " + CommandName.withoutDirectories()
                                        + " second-factor reset --account NAME")
                        .exception();
        };
    }

    private static void record(Bus bus, RoutingContext ctx, Owner account, Verdict verdict) {
        if (verdict == Verdict.RECOVERED) {
            Audit.record(bus, ctx, account, AuditAction.RECOVERY_CODE_USED, "");
        } else if (verdict == Verdict.WRONG || verdict == Verdict.USED || verdict == Verdict.RECOVERY_USED) {
            Audit.recordFailure(bus, ctx, Optional.of(account), SignInMethod.SECOND_FACTOR);
        }
    }
}
