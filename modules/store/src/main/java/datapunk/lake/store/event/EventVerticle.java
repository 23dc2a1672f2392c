package datapunk.lake.store.event;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.idle.PollTimer;
import datapunk.lake.bus.store.live.EventApi;
import datapunk.lake.bus.store.live.EventApi.Events;
import datapunk.lake.bus.store.live.EventApi.ReadEvents;
import datapunk.lake.bus.store.live.WebhookApi;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Answers the calls about events and webhooks, and publishes the events of all processes. */
public final class EventVerticle extends VerticleBase {
    private static final long LOOK_MILLIS = 1_000;

    private final Bus bus;
    private final EventRows log;
    private final WebhookRows webhooks;
    private final Map<Owner, Long> published = new HashMap<>();
    private boolean looking;
    private boolean lookAgain;

    /** Answers from this database. */
    public EventVerticle(Bus bus, Pool pool, Writes writes) {
        var queries = new Queries(pool, EventVerticle.class);
        this.bus = bus;
        this.log = new EventRows(queries);
        this.webhooks = new WebhookRows(queries, writes);
    }

    @Override
    public Future<?> start() {
        bus.answer(EventApi.READ, log::read);
        bus.answer(WebhookApi.ADD, webhooks::add);
        bus.answer(WebhookApi.LIST, webhooks::list);
        bus.answer(WebhookApi.READ, webhooks::read);
        bus.answer(WebhookApi.REMOVE, webhooks::remove);
        bus.answer(WebhookApi.NOTE_TEST, webhooks::noteTest);
        bus.answer(WebhookApi.CLAIM, webhooks::claim);
        bus.answer(WebhookApi.ADVANCE, webhooks::advance);
        return bus.startup().retry(log::ends).onSuccess(ends -> {
            ends.forEach(end -> published.put(end.owner(), end.id()));
            PollTimer.start(vertx, bus, LOOK_MILLIS, this::look);
            bus.subscribe(StoreApi.CHANGED, _ -> {
                if (bus.hasSubscribers(EventApi.HAPPENED)) {
                    look();
                }
            });
        });
    }

    private void look() {
        lookAgain = looking;
        if (looking) {
            return;
        }
        looking = true;
        log.ends()
                .compose(ends -> Future.join(ends.stream().map(this::follow).toList()))
                .onComplete(_ -> {
                    looking = false;
                    if (lookAgain) {
                        look();
                    }
                });
    }

    private Future<?> follow(EventRows.End end) {
        long after = published.getOrDefault(end.owner(), 0L);
        if (after == end.id() || !bus.hasSubscribers(EventApi.HAPPENED)) {
            published.put(end.owner(), end.id());
            return Future.succeededFuture(Done.DONE);
        }
        return log.read(new ReadEvents(end.owner(), OptionalLong.of(after))).map(this::publish);
    }

    private Done publish(Events events) {
        published.put(events.owner(), events.upTo());
        lookAgain |= events.more();
        bus.publish(EventApi.HAPPENED, events);
        return Done.DONE;
    }
}
