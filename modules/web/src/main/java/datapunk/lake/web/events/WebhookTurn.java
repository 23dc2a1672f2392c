package datapunk.lake.web.events;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.live.Event;
import datapunk.lake.bus.store.live.EventApi;
import datapunk.lake.bus.store.live.EventApi.ReadEvents;
import datapunk.lake.bus.store.live.EventJson;
import datapunk.lake.bus.store.live.Webhook;
import datapunk.lake.bus.store.live.WebhookApi;
import datapunk.lake.bus.store.live.WebhookApi.AdvanceWebhook;
import datapunk.lake.bus.store.live.WebhookApi.PostResult;
import datapunk.lake.bus.store.live.WebhookApi.WebhookId;
import datapunk.lake.bus.store.live.WebhookApi.WebhookStatus;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** Posts what waits for one claimed webhook, event by event. Its mark moves only after the receiver has said yes. */
final class WebhookTurn {
    private static final long LONGEST_BACKOFF_SECONDS = 300;
    private static final long LONGEST_REST_SECONDS = 3_600;

    /** After so long the log is read again, so that what was deleted meanwhile is not posted. */
    private static final long FRESH_NANOS = 1_000_000_000;

    private final Bus bus;
    private final WebhookClient client;
    private final UUID claim;
    private final Webhook hook;
    private final long begun = System.nanoTime();
    private long mark;
    private int failures;

    WebhookTurn(Bus bus, WebhookClient client, UUID claim, WebhookStatus claimed) {
        this.bus = bus;
        this.client = client;
        this.claim = claim;
        this.hook = claimed.webhook();
        this.mark = claimed.mark();
        this.failures = claimed.failures();
    }

    /** Completes when the claim is given back. After a failure it runs out by itself. */
    Future<Done> run() {
        return bus.ask(EventApi.READ, new ReadEvents(hook.owner(), OptionalLong.of(mark)))
                .compose(page -> page.after() == mark
                        ? post(
                                page.events().stream()
                                        .filter(hook.filter()::accepts)
                                        .iterator(),
                                page.upTo())
                        : end()); // the next claim counts what has left the log
    }

    private Future<Done> post(Iterator<Event> events, long upTo) {
        if (!events.hasNext()) {
            mark = upTo;
            return end();
        }
        Event event = events.next();
        return client.post(hook, "event_" + event.id(), EventJson.of(event)).compose(posted -> {
            Optional<PostResult> result = Optional.of(posted.result());
            if (!posted.result().isDelivered()) {
                mark = event.id() - 1;
                return advance(result, Optional.of(rest(failures, posted.retryAfter())));
            }
            mark = event.id();
            failures = 0;
            return advance(result, Optional.empty())
                    .compose(_ -> System.nanoTime() - begun < FRESH_NANOS ? post(events, upTo) : end());
        });
    }

    /** The time until the next attempt. @param earlier number of failures in a row before this one */
    static Duration rest(int earlier, Duration asked) {
        long backoff = Math.min(1L << Math.min(earlier, 30), LONGEST_BACKOFF_SECONDS);
        return Duration.ofSeconds(Math.clamp(asked.toSeconds(), backoff, LONGEST_REST_SECONDS));
    }

    private Future<Done> end() {
        return advance(Optional.empty(), Optional.of(Duration.ZERO));
    }

    private Future<Done> advance(Optional<PostResult> result, Optional<Duration> rest) {
        return bus.ask(
                WebhookApi.ADVANCE,
                new AdvanceWebhook(new WebhookId(hook.owner(), hook.id()), claim, mark, result, rest));
    }
}
