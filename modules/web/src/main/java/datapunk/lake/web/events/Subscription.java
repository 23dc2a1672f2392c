package datapunk.lake.web.events;

import datapunk.lake.bus.store.live.EventApi.Events;
import datapunk.lake.bus.store.live.EventFilter;
import datapunk.lake.bus.store.live.EventJson;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One reader's place in the event log. Nothing is queued for it: when it cannot take what is published, it reads that
 * from the log later. For one event loop.
 */
final class Subscription {
    private final EventFilter filter;
    private final Function<OptionalLong, Future<Events>> log;
    private final Consumer<JsonObject> reader;
    private final BooleanSupplier busy;
    private OptionalLong place;
    private boolean behind = true;
    private boolean reading;
    private boolean greeted;

    /**
     * @param after id of the last event that the reader has; empty to begin now
     * @param busy whether the reader can take nothing more
     */
    Subscription(
            EventFilter filter,
            OptionalLong after,
            Function<OptionalLong, Future<Events>> log,
            Consumer<JsonObject> reader,
            BooleanSupplier busy) {
        this.filter = filter;
        this.place = after;
        this.log = log;
        this.reader = reader;
        this.busy = busy;
    }

    /** Takes what is published of its account. */
    void happened(Events events) {
        if (!reading && !busy.getAsBoolean() && place.equals(OptionalLong.of(events.after()))) {
            send(events);
        } else {
            behind = true;
            catchUp();
        }
    }

    /** Reads on, if it is behind and the reader has room. After a failure it has to be called again. */
    void catchUp() {
        if (!behind || reading || busy.getAsBoolean()) {
            return;
        }
        behind = false;
        reading = true;
        log.apply(place)
                .onComplete(
                        events -> {
                            send(events);
                            reading = false;
                            behind |= events.more();
                            catchUp();
                        },
                        _ -> {
                            reading = false;
                            behind = true;
                        });
    }

    /** Says that the connection lives. The id keeps a reader with a narrow filter from falling out of the log. */
    void heartbeat() {
        if (greeted && !busy.getAsBoolean()) {
            note("heartbeat", place.orElseThrow());
        }
    }

    private void send(Events events) {
        long known = place.orElse(events.after());
        place = OptionalLong.of(events.upTo());
        if (!greeted) {
            greeted = true;
            note("hello", known);
        }
        if (known != events.after()) {
            note("gap", events.after());
        }
        events.events().stream().filter(filter::accepts).map(EventJson::of).forEach(reader);
    }

    private void note(String type, long id) {
        reader.accept(JsonObject.of("type", type, "id", id));
    }
}
