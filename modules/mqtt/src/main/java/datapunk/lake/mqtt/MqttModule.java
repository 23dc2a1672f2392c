package datapunk.lake.mqtt;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.edge.EdgeModule;
import datapunk.lake.mqtt.broker.BrokerVerticle;
import datapunk.lake.mqtt.client.ClientVerticle;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** MQTT: the broker for phones, and the client of another broker, as far as they are configured. */
public final class MqttModule implements LakeModule {
    private final Vertx vertx;
    private final List<Deployable> verticles = new ArrayList<>();
    private final List<String> deployments = new CopyOnWriteArrayList<>();

    /** MQTT on this bus. @param alone whether no other process of the lake runs on this machine; it may block */
    public MqttModule(Vertx vertx, Bus bus, MqttConfig config, EdgeModule edge, BooleanSupplier alone) {
        this.vertx = vertx;
        if (config.broker().isOn()) {
            verticles.add(new BrokerVerticle(bus, config.broker(), config.out(), edge, alone));
        }
        config.client().ifPresent(client -> verticles.add(new ClientVerticle(bus, client, config.out())));
    }

    @Override
    public String name() {
        return "mqtt";
    }

    @Override
    public Future<?> start() {
        return Future.all(verticles.stream()
                .map(verticle -> vertx.deployVerticle(verticle).onSuccess(deployments::add))
                .toList());
    }

    @Override
    public Future<?> stop() {
        return Future.join(deployments.stream().map(vertx::undeploy).toList());
    }
}
