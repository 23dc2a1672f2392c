package datapunk.lake.web.auth;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.audit.AuditApi;
import datapunk.lake.bus.store.audit.AuditEvent;
import datapunk.lake.bus.store.audit.AuditEvent.Actor;
import datapunk.lake.bus.store.audit.AuditEvent.Origin;
import datapunk.lake.bus.store.audit.SignInMethod;
import datapunk.lake.model.Owner;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** Records entries for a request. No method waits or fails, so recording never changes a response. */
public final class Audit {
    private Audit() {}

    /** Records a successful sign-in. */
    public static void recordSignIn(Bus bus, RoutingContext ctx, Owner account, SignInMethod method) {
        record(bus, ctx, account, AuditAction.SIGN_IN, method.code());
    }

    /** Records a failed sign-in, for the administrator if it matches no account. */
    public static void recordFailure(Bus bus, RoutingContext ctx, Optional<Owner> account, SignInMethod method) {
        bus.ask(
                AuditApi.RECORD,
                new AuditEvent(
                        account.orElse(Owner.ADMINISTRATOR),
                        AuditAction.SIGN_IN_FAILED,
                        describeOrigin(ctx, Actor.UNKNOWN),
                        method.code(),
                        Optional.empty()));
    }

    /**
     * Records what the sender did in an account. The subject is a short name, and may be empty. What a command does
     * for a member is in the administrator's log too.
     */
    public static void record(Bus bus, RoutingContext ctx, Owner account, AuditAction action, String subject) {
        var event = new AuditEvent(account, action, describeSender(ctx, account), subject, Optional.empty());
        bus.ask(AuditApi.RECORD, event);
        if (event.origin().equals(Origin.COMMAND_LINE) && !account.equals(Owner.ADMINISTRATOR)) {
            bus.ask(AuditApi.RECORD, event.forAdministrator());
        }
    }

    /** Records in the administrator's log what the administrator did to a member. */
    public static void recordAbout(Bus bus, RoutingContext ctx, Owner member, AuditAction action, String subject) {
        Origin origin = describeSender(ctx, Owner.ADMINISTRATOR);
        bus.ask(AuditApi.RECORD, new AuditEvent(Owner.ADMINISTRATOR, action, origin, subject, Optional.of(member)));
    }

    private static Origin describeSender(RoutingContext ctx, Owner account) {
        return Caller.find(ctx).filter(Caller::local).isPresent()
                ? Origin.COMMAND_LINE
                : describeOrigin(ctx, account.equals(Owner.ADMINISTRATOR) ? Actor.ADMINISTRATOR : Actor.MEMBER);
    }

    private static Origin describeOrigin(RoutingContext ctx, Actor actor) {
        return new Origin(
                actor, Client.of(ctx).address(), BrowserName.of(ctx.request().getHeader(HttpHeaders.USER_AGENT)));
    }
}
