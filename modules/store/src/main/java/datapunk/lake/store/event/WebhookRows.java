package datapunk.lake.store.event;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.live.Event;
import datapunk.lake.bus.store.live.EventFilter;
import datapunk.lake.bus.store.live.Webhook;
import datapunk.lake.bus.store.live.WebhookApi.AdvanceWebhook;
import datapunk.lake.bus.store.live.WebhookApi.ClaimWebhooks;
import datapunk.lake.bus.store.live.WebhookApi.ListWebhooks;
import datapunk.lake.bus.store.live.WebhookApi.PostResult;
import datapunk.lake.bus.store.live.WebhookApi.WebhookId;
import datapunk.lake.bus.store.live.WebhookApi.WebhookStatus;
import datapunk.lake.bus.store.live.WebhookApi.WebhookTested;
import datapunk.lake.bus.store.live.WebhookApi.Webhooks;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The table {@code webhook}. Failures are faults. */
final class WebhookRows {
    private static final int MOST_WEBHOOKS = 20;
    private static final Duration CLAIM = Duration.ofSeconds(30);

    private final Queries queries;
    private final Queries writes;
    private final Queries deliveries;

    WebhookRows(Queries queries, Writes writes) {
        this.writes = new Queries(writes::run, WebhookRows.class);
        this.deliveries = new Queries(writes::runWithoutBarrier, WebhookRows.class);
        this.queries = queries;
    }

    Future<WebhookStatus> add(Webhook hook) {
        EventFilter filter = hook.filter();
        Fault full = Fault.user(
                "too-many-webhooks", "An account can have at most " + MOST_WEBHOOKS + " webhooks. Remove one first.");
        return writes.list(
                        "webhook_add",
                        WebhookRows::status,
                        hook.owner().shard(),
                        hook.id(),
                        hook.url().toString(),
                        hook.secret(),
                        filter.typeCodes().toArray(String[]::new),
                        filter.devices().toArray(String[]::new),
                        filter.edges().toArray(Double[]::new),
                        MOST_WEBHOOKS,
                        filter.geofences().toArray(String[]::new))
                .map(added -> added.stream().findAny().orElseThrow(full::exception));
    }

    Future<Webhooks> list(ListWebhooks asked) {
        return queries.list("webhooks", WebhookRows::status, asked.owner().shard(), null)
                .map(Webhooks::new);
    }

    Future<WebhookStatus> read(WebhookId asked) {
        return queries.list("webhooks", WebhookRows::status, asked.owner().shard(), asked.id())
                .map(WebhookRows::only);
    }

    Future<Done> remove(WebhookId asked) {
        return writes.list("webhook_remove", _ -> Done.DONE, asked.owner().shard(), asked.id())
                .map(WebhookRows::only);
    }

    Future<WebhookStatus> noteTest(WebhookTested test) {
        PostResult result = test.result();
        return writes.list(
                        "webhook_tested",
                        WebhookRows::status,
                        test.webhook().owner().shard(),
                        test.webhook().id(),
                        result.at(),
                        result.outcome(),
                        result.status(),
                        result.isDelivered())
                .map(WebhookRows::only);
    }

    Future<Webhooks> claim(ClaimWebhooks asked) {
        return deliveries
                .list("webhooks_claim", WebhookRows::status, asked.claim(), CLAIM.toMillis())
                .map(Webhooks::new);
    }

    Future<Done> advance(AdvanceWebhook asked) {
        Optional<PostResult> result = asked.result();
        return deliveries
                .list(
                        "webhook_advance",
                        _ -> Done.DONE,
                        asked.webhook().owner().shard(),
                        asked.webhook().id(),
                        asked.claim(),
                        asked.mark(),
                        asked.rest().isEmpty(),
                        asked.rest().orElse(CLAIM).toMillis(),
                        result.map(PostResult::isDelivered).orElse(null),
                        result.map(PostResult::at).orElse(null),
                        result.map(PostResult::outcome).orElse(null),
                        result.map(PostResult::status).orElse(null))
                .map(WebhookRows::only);
    }

    private static <T> T only(List<T> found) {
        if (found.isEmpty()) {
            throw Fault.missing("webhook-unknown", "Webhook not found. List webhooks with GET /api/webhooks.")
                    .exception();
        }
        return found.getFirst();
    }

    private static WebhookStatus status(Row row) {
        var hook = new Webhook(
                new Owner(row.getInteger("shard_key")),
                row.getUUID("id"),
                URI.create(row.getString("url")),
                row.getString("secret"),
                filter(row));
        long mark = Math.max(row.getLong("mark"), row.getLong("dropped"));
        Optional<PostResult> last = Optional.ofNullable(row.getLong("last_at"))
                .map(at -> new PostResult(at, row.getString("last_outcome"), row.getInteger("last_status")));
        return new WebhookStatus(
                hook,
                row.getLong("mark_id"),
                row.getLong("delivered"),
                row.getLong("last") - mark,
                row.getLong("missed") + mark - row.getLong("mark"),
                row.getInteger("failures"),
                row.getOffsetDateTime("due").toInstant().toEpochMilli(),
                last);
    }

    private static EventFilter filter(Row row) {
        Double[] box = row.getArrayOfDoubles("box");
        return new EventFilter(
                Arrays.stream(row.getArrayOfStrings("types"))
                        .flatMap(code -> Event.Type.of(code).stream())
                        .collect(Collectors.toSet()),
                Set.of(row.getArrayOfStrings("devices")),
                box.length == 0 ? Optional.empty() : Optional.of(new Area.Box(box[0], box[1], box[2], box[3])),
                Set.of(row.getArrayOfStrings("geofences")));
    }
}
