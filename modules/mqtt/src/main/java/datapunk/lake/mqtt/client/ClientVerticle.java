package datapunk.lake.mqtt.client;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.KeylessSource;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.live.DutyApi;
import datapunk.lake.model.Owner;
import datapunk.lake.mqtt.topic.OutTopics;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Keeps a connection to the other broker while this process has that duty. */
public final class ClientVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(ClientVerticle.class.getName());

    /** Writes a stack trace for each attempt to connect, and passwords and positions at its finest level. */
    private static final Logger LIBRARY = Logger.getLogger("io.vertx.mqtt.impl.MqttClientImpl");

    private static final long TICK_MILLIS = 500;
    private static final int LONGEST_PAUSE_TICKS = 30;

    private final Bus bus;
    private final ClientConfig config;
    private final Optional<OutTopics> out;
    private final KeylessSource source;
    private final Announcer.Progress progress = new Announcer.Progress();
    private Optional<Uplink> uplink = Optional.empty();
    private Future<?> asking = Future.succeededFuture(Done.DONE);
    private String trouble = "Connecting.";
    private boolean standingBy;
    private boolean stopped;
    private int pause;
    private long ticks;
    private long nextAttempt;

    /** A client for the first account on this bus. */
    public ClientVerticle(Bus bus, ClientConfig config, Optional<OutTopics> out) {
        this.bus = bus;
        this.config = config;
        this.out = out;
        this.source = new KeylessSource(bus, "MQTT");
    }

    @Override
    public Future<?> start() {
        LIBRARY.setLevel(Level.OFF);
        var intake = new Intake(vertx, source, this::isWanted);
        vertx.setPeriodic(1, TICK_MILLIS, _ -> tick(intake));
        return Future.succeededFuture();
    }

    /** Leaves without DISCONNECT, so that the broker publishes the will. */
    @Override
    public Future<?> stop() {
        stopped = true;
        return Future.succeededFuture();
    }

    private boolean isWanted(String topic) {
        return config.topics().stream().anyMatch(filter -> filter.matches(topic))
                && out.filter(topics -> topics.isOwn(topic)).isEmpty();
    }

    private void tick(Intake intake) {
        ticks++;
        if (asking.isComplete()) {
            asking = source.owner()
                    .compose(owner -> bus.ask(DutyApi.TAKE, new DutyApi.TakeDuty("mqtt " + config.id()))
                            .onSuccess(duty -> {
                                standingBy = !duty.held();
                                if (standingBy) {
                                    uplink.ifPresent(open -> open.close("Another process has taken over."));
                                } else if (uplink.isEmpty() && ticks >= nextAttempt && !stopped) {
                                    connect(owner, intake);
                                }
                            }));
        }
        bus.ask(MonitorApi.REPORT, report(intake));
    }

    private void connect(Owner owner, Intake intake) {
        var fresh = new Uplink(vertx, config, out, intake);
        uplink = Optional.of(fresh);
        long begun = ticks;
        fresh.ended().onSuccess(why -> {
            pause = ticks - begun > LONGEST_PAUSE_TICKS ? 1 : Math.clamp(2L * pause, 1, LONGEST_PAUSE_TICKS);
            if (!stopped && (pause == 1 || !why.equals(trouble))) {
                LOG.warning(() -> "event=mqtt-away broker=" + config + " why=\"" + why + "\"");
            }
            uplink = Optional.empty();
            trouble = why;
            nextAttempt = ticks + pause;
        });
        out.ifPresentOrElse(
                topics -> new Announcer(bus, owner, topics, fresh, progress).open(vertx),
                () -> fresh.open(List.of(), _ -> {}));
    }

    private Report report(Intake intake) {
        boolean connected = uplink.filter(Uplink::isOpen).isPresent();
        String messages = "lake_mqtt_client_messages_total";
        List<Metric> metrics = new ArrayList<>(source.metrics(messages));
        metrics.add(Metric.of(messages, intake.passedOver(), "result", "passed-over"));
        metrics.add(Metric.of("lake_mqtt_client_connected", connected ? 1 : 0));
        metrics.addAll(progress.metrics());
        if (standingBy) {
            return new Report(
                    "mqtt-link", Status.UP, "Another process of this lake is connected to " + config + ".", metrics);
        }
        return connected
                ? source.report("mqtt-link", "Connected to " + config + ".", metrics)
                : new Report("mqtt-link", Status.DOWN, "Not connected to " + config + ". " + trouble, metrics);
    }
}
