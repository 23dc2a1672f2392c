package datapunk.lake.web.events;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.idle.PollTimer;
import datapunk.lake.bus.store.live.WebhookApi;
import datapunk.lake.bus.store.live.WebhookApi.ClaimWebhooks;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Delivers to the webhooks that are due. Every process runs one; a claim decides which of them posts. */
public final class WebhookVerticle extends VerticleBase {
    private static final long LOOK_MILLIS = 1_000;
    private static final long STOP_SECONDS = 2;

    private final Bus bus;
    private final Owner lakeOwner;
    private final Set<Future<?>> rounds = new HashSet<>();
    private boolean claiming;
    private boolean stopped;

    /** Asks on this bus. @param lakeOwner the account that may post into the network of the lake */
    public WebhookVerticle(Bus bus, Owner lakeOwner) {
        this.bus = bus;
        this.lakeOwner = lakeOwner;
    }

    @Override
    public Future<?> start() {
        var client = new WebhookClient(vertx, lakeOwner);
        PollTimer.start(vertx, bus, LOOK_MILLIS, () -> look(client));
        return Future.succeededFuture();
    }

    /** Lets requests end that are on their way, so that a restart seldom repeats one. */
    @Override
    public Future<?> stop() {
        stopped = true;
        return Future.join(List.copyOf(rounds))
                .timeout(STOP_SECONDS, TimeUnit.SECONDS)
                .otherwiseEmpty();
    }

    private void look(WebhookClient client) {
        if (claiming || stopped) {
            return;
        }
        claiming = true;
        UUID claim = UUID.randomUUID();
        Future<?> round = bus.ask(WebhookApi.CLAIM, new ClaimWebhooks(claim))
                .andThen(_ -> claiming = false)
                .compose(due -> Future.join(due.webhooks().stream()
                        .map(hook ->
                                new WebhookTurn(bus, client, claim, hook).run().onSuccess(_ -> look(client)))
                        .toList()));
        rounds.add(round);
        round.onComplete(_ -> rounds.remove(round));
    }
}
