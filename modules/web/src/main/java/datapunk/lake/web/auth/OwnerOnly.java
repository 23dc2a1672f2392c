package datapunk.lake.web.auth;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;

/** Refuses every account but the owner of the lake, who operates it. */
public final class OwnerOnly implements Handler<RoutingContext> {
    private final Owner owner;

    /** @param owner the only one who may pass */
    public OwnerOnly(Owner owner) {
        this.owner = owner;
    }

    @Override
    public void handle(RoutingContext ctx) {
        if (!Caller.of(ctx).owner().equals(owner)) {
            throw Fault.user("owner-needed", "Only the administrator of this lake can view or change this.")
                    .exception();
        }
        ctx.next();
    }
}
