package datapunk.lake.mqtt.broker;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.edge.LimitException;
import datapunk.lake.edge.RateLimits;
import datapunk.lake.model.live.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;

/** Hands the messages of all connections to {@code ingest}, limits the memory that they take, and counts them. */
final class Traffic {
    private static final long MOST_IN_FLIGHT = 4 << 20;
    private static final long MOST_BUFFERED = 24 << 20;

    /** Bytes that the smallest message takes on its way. */
    private static final int OVERHEAD = 1024;

    private final Vertx vertx;
    private final Bus bus;
    private final RateLimits limits;
    private final SequencedSet<Runnable> waiting = new LinkedHashSet<>();
    private final Map<Ending, Long> endings = new EnumMap<>(Ending.class);
    private long inFlight;
    private long buffered;
    private long kept;
    private long notKept;

    Traffic(Vertx vertx, Bus bus, RateLimits limits) {
        this.vertx = vertx;
        this.bus = bus;
        this.limits = limits;
    }

    /** Completes when the rate limits let a message pass, mostly at once. MQTT 3 has no way to say "later". */
    Future<Done> turn(Wire wire, Device device) {
        return limits.take(wire.address(), device)
                .filter(allowance -> !allowance.granted())
                .map(refusal -> wire.ended().isComplete()
                        ? Future.<Done>failedFuture(new LimitException(refusal))
                        : vertx.timer(Math.max(1, refusal.resetSeconds()), TimeUnit.SECONDS)
                                .compose(_ -> turn(wire, device)))
                .orElseGet(() -> Future.succeededFuture(Done.DONE));
    }

    /** Whether another message may be handed in. @param resume if not, it runs when its turn has come */
    boolean hasRoom(Runnable resume) {
        if (inFlight >= MOST_IN_FLIGHT) {
            waiting.add(resume);
        }
        return inFlight < MOST_IN_FLIGHT;
    }

    /** Succeeds when a message is committed. */
    Future<?> keep(Device device, Message message) {
        long weight = OVERHEAD + message.body().length;
        inFlight += weight;
        return bus.ask(LiveApi.RECEIVE, new LiveApi.Receive(device, message, Optional.empty()))
                .onComplete(_ -> kept++, _ -> notKept++)
                .onComplete(_ -> {
                    inFlight -= weight;
                    while (inFlight < MOST_IN_FLIGHT && !waiting.isEmpty()) {
                        waiting.removeFirst().run();
                    }
                });
    }

    /** Notes bytes that were read and are not handed in yet. @return whether all of them together fit */
    boolean buffer(long more) {
        buffered += more;
        return buffered <= MOST_BUFFERED;
    }

    /** Counts a message that was read when its connection had to end. */
    void dropped() {
        notKept++;
    }

    void ended(Ending why) {
        endings.merge(why, 1L, Long::sum);
    }

    List<Metric> metrics(int connections) {
        List<Metric> all = new ArrayList<>(List.of(
                Metric.of("lake_mqtt_connections", connections),
                Metric.of("lake_mqtt_waiting_bytes", inFlight + buffered),
                Metric.of("lake_mqtt_messages_total", kept, "result", "kept"),
                Metric.of("lake_mqtt_messages_total", notKept, "result", "not-kept")));
        endings.forEach((why, n) -> all.add(Metric.of("lake_mqtt_closed_total", n, "reason", why.code())));
        return all;
    }
}
