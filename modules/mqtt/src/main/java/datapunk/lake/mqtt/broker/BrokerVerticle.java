package datapunk.lake.mqtt.broker;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.edge.EdgeModule;
import datapunk.lake.model.Owner;
import datapunk.lake.mqtt.topic.OutTopics;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Listens for MQTT. A port that is taken is tried again, so that a second process steps in when the first ends. */
public final class BrokerVerticle extends VerticleBase {
    private static final long CHECK_MILLIS = 1_000;

    private final Bus bus;
    private final BrokerConfig config;
    private final Optional<OutTopics> out;
    private final EdgeModule edge;
    private final BooleanSupplier alone;
    private final Map<Integer, Future<NetServer>> servers = new TreeMap<>();
    private Runnable stopBroker = () -> {};

    /** A broker for the devices on this bus. @param alone whether no other process of the lake may have its ports */
    public BrokerVerticle(
            Bus bus, BrokerConfig config, Optional<OutTopics> out, EdgeModule edge, BooleanSupplier alone) {
        this.bus = bus;
        this.config = config;
        this.out = out;
        this.edge = edge;
        this.alone = alone;
    }

    @Override
    public Future<?> start() {
        Map<Owner, Circle> circles = new HashMap<>();
        var broker = new Broker(
                vertx,
                bus,
                edge.limits(),
                owner -> circles.computeIfAbsent(owner, _ -> new Circle(vertx, bus, owner, out)));
        stopBroker = broker::stop;
        bus.subscribe(DeviceApi.CHANGED, _ -> broker.check());
        vertx.setPeriodic(CHECK_MILLIS, _ -> {
            broker.check();
            listen(broker);
        });
        return listen(broker);
    }

    @Override
    public Future<?> stop() {
        stopBroker.run();
        return Future.succeededFuture();
    }

    private Future<?> listen(Broker broker) {
        config.port().ifPresent(port -> listen(broker, port, false));
        config.tlsPort().ifPresent(port -> listen(broker, port, true));
        return Future.join(List.copyOf(servers.values()))
                .transform(all -> all.succeeded()
                        ? Future.succeededFuture(listening(broker))
                        : vertx.executeBlocking(alone::getAsBoolean).map(only -> waiting(broker, all.cause(), only)))
                .compose(report -> bus.ask(MonitorApi.REPORT, report));
    }

    private void listen(Broker broker, int port, boolean tls) {
        Future<NetServer> earlier = servers.get(port);
        if (earlier != null && !earlier.failed()) {
            return;
        }
        var options = new NetServerOptions().setTcpKeepAlive(true);
        if (tls) {
            options.setKeyCertOptions(edge.certificate().orElseThrow().options());
        }
        // TLS begins only here, so that handshakes count among the connections that have not signed in.
        NetServer server = vertx.createNetServer(options).connectHandler(socket -> {
            if (tls) {
                socket.upgradeToSsl().onFailure(_ -> socket.close());
            }
            broker.accepted(socket);
        });
        servers.put(port, server.listen(port, config.host()).onFailure(_ -> server.close()));
    }

    private String addresses(Predicate<Future<NetServer>> which) {
        return servers.entrySet().stream()
                .filter(server -> which.test(server.getValue()))
                .map(server -> config.host() + ":" + server.getKey())
                .collect(Collectors.joining(" and "));
    }

    private Report listening(Broker broker) {
        return new Report(
                "mqtt",
                Status.UP,
                "The broker is listening on " + addresses(Future::succeeded) + ".",
                broker.metrics());
    }

    private Report waiting(Broker broker, Throwable why, boolean only) {
        String ports = addresses(server -> !server.succeeded());
        String detail = only
                ? "The broker cannot listen on " + ports + " (" + why.getMessage()
                        + "). Choose another port or, if your own broker uses this one, set lake.mqtt.client.url"
                        + " instead."
                : "Another process is listening on " + ports + ". This process takes over when it exits.";
        return new Report("mqtt", only ? Status.DOWN : Status.UP, detail, broker.metrics());
    }
}
