package datapunk.lake.web.events;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.live.Webhook;
import datapunk.lake.edge.outbound.OutboundAddresses;
import datapunk.lake.edge.outbound.Poster;
import datapunk.lake.edge.outbound.Signature;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Predicate;

/** Posts signed messages to the addresses that a webhook's account may reach. A post takes less time than a claim. */
public final class WebhookClient {
    private final Poster poster;
    private final Owner lakeOwner;

    /** A client of this Vert.x. @param lakeOwner the account that may post into the network of the lake */
    public WebhookClient(Vertx vertx, Owner lakeOwner) {
        this.poster = new Poster(vertx, Optional.empty());
        this.lakeOwner = lakeOwner;
    }

    /** Fails with {@code address-forbidden} if that is known now. A name that is unknown may be known later. */
    Future<Done> check(Webhook hook) {
        return poster.resolve(hook.url(), allowed(hook))
                .map(Done.DONE)
                .recover(error -> error instanceof FaultException
                        ? Future.failedFuture(error)
                        : Future.succeededFuture(Done.DONE));
    }

    /** Posts a message; never fails. @param id the same whenever this message is posted */
    Future<Poster.Posted> post(Webhook hook, String id, JsonObject message) {
        String body = message.encode();
        return poster.post(hook.url(), allowed(hook), Signature.headers(hook.secret(), id, body), body);
    }

    private Predicate<InetAddress> allowed(Webhook hook) {
        return address -> OutboundAddresses.allows(address, hook.owner().equals(lakeOwner));
    }
}
