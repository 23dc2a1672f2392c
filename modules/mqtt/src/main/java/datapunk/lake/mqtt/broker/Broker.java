package datapunk.lake.mqtt.broker;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceEntries;
import datapunk.lake.bus.store.live.DeviceKeys;
import datapunk.lake.edge.LimitException;
import datapunk.lake.edge.OpenConnections;
import datapunk.lake.edge.RateLimits;
import datapunk.lake.model.Owner;
import datapunk.lake.mqtt.flow.Window;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import io.vertx.mqtt.MqttAuth;
import io.vertx.mqtt.MqttEndpoint;
import io.vertx.mqtt.MqttServerOptions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Function;

/** Lets devices in by their keys, and knows all connections and sessions. */
final class Broker {
    /** Connections that have signed in, as many that have not, and as many sessions that wait for their clients. */
    private static final int ROOM = 512;

    private static final long SIGN_IN_MILLIS = 15_000;

    /** A client id counts within its device only, so that nobody can push out another device. */
    private record Client(Owner owner, String device, String id) {}

    private final Bus bus;
    private final Traffic traffic;
    private final RateLimits limits;
    private final DeviceKeys keys;
    private final DeviceEntries entries;
    /** Connections whose device may not be recorded as using this broker yet. */
    private final Map<Wire, Device> unrecorded = new HashMap<>();

    private final Function<Owner, Circle> circles;
    private final MqttServerOptions options = new MqttServerOptions().setAutoClientId(false);
    private final OpenConnections<Wire> open = new OpenConnections<>(ROOM, SIGN_IN_MILLIS);
    private final Map<Wire, Link> links = new HashMap<>();
    private final Map<Client, Wire> connected = new HashMap<>();
    private final SequencedMap<Client, Session> sessions = new LinkedHashMap<>();

    Broker(Vertx vertx, Bus bus, RateLimits limits, Function<Owner, Circle> circles) {
        this.bus = bus;
        this.entries = new DeviceEntries(bus);
        this.limits = limits;
        this.traffic = new Traffic(vertx, bus, limits);
        this.keys = new DeviceKeys(bus);
        this.circles = circles;
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }

    void accepted(NetSocket socket) {
        var wire = new Wire(socket, traffic, options);
        wire.ended().onSuccess(_ -> {
            open.closed(wire);
            links.remove(wire);
            unrecorded.remove(wire);
        });
        wire.greeted().onSuccess(endpoint -> signIn(wire, endpoint));
        open.opened(wire, wire.address(), now()).ifPresent(surplus -> surplus.abort(Ending.NO_ROOM));
    }

    private void signIn(Wire wire, MqttEndpoint endpoint) {
        String key =
                Optional.ofNullable(endpoint.auth()).map(MqttAuth::getPassword).orElse("");
        limits.identify(wire.address(), key, () -> keys.find(key)).onComplete(found -> {
            if (!wire.isAnswerable()) {
                wire.abort(Ending.NOT_SIGNED_IN);
            } else if (found.succeeded()) {
                admit(wire, endpoint, found.result());
            } else if (found.cause() instanceof LimitException) {
                refuse(wire, endpoint, Ending.GUESSING);
            } else {
                refuse(wire, endpoint, Link.isWrongKey(found.cause()) ? Ending.KEY_WRONG : Ending.STORE_AWAY);
            }
        });
    }

    private static boolean isFive(MqttEndpoint endpoint) {
        return endpoint.protocolVersion() == MqttVersion.MQTT_5.protocolLevel();
    }

    private static void refuse(Wire wire, MqttEndpoint endpoint, Ending why) {
        if (why == Ending.KEY_WRONG) {
            endpoint.reject(
                    isFive(endpoint)
                            ? MqttConnectReturnCode.CONNECTION_REFUSED_BAD_USERNAME_OR_PASSWORD
                            : MqttConnectReturnCode.CONNECTION_REFUSED_BAD_USER_NAME_OR_PASSWORD);
        } else if (why == Ending.GUESSING && isFive(endpoint)) {
            endpoint.reject(MqttConnectReturnCode.CONNECTION_REFUSED_CONNECTION_RATE_EXCEEDED);
        } else {
            endpoint.reject(
                    isFive(endpoint)
                            ? MqttConnectReturnCode.CONNECTION_REFUSED_SERVER_UNAVAILABLE_5
                            : MqttConnectReturnCode.CONNECTION_REFUSED_SERVER_UNAVAILABLE);
        }
        wire.abort(why);
    }

    private void admit(Wire wire, MqttEndpoint endpoint, Device device) {
        MqttProperties offered = offered();
        if (endpoint.clientIdentifier() == null) {
            endpoint.setClientIdentifier(UUID.randomUUID().toString());
            offered.add(new MqttProperties.StringProperty(
                    MqttProperties.ASSIGNED_CLIENT_IDENTIFIER, endpoint.clientIdentifier()));
        }
        var client = new Client(device.owner(), device.id(), endpoint.clientIdentifier());
        Optional.ofNullable(connected.put(client, wire)).ifPresent(earlier -> earlier.hangUp(Ending.TAKEN_OVER));
        wire.ended().onSuccess(_ -> connected.remove(client, wire));
        Optional<Session> resumed =
                Optional.ofNullable(sessions.remove(client)).filter(_ -> !endpoint.isCleanSession());
        Session session = resumed.orElseGet(Session::new);
        if (isFive(endpoint)
                ? Outbox.wish(endpoint, MqttProperties.SESSION_EXPIRY_INTERVAL, 0) > 0
                : !endpoint.isCleanSession()) {
            sessions.put(client, session);
        }
        if (sessions.size() > ROOM) {
            sessions.pollFirstEntry();
        }
        var link = new Link(
                wire,
                device,
                session,
                traffic,
                device.profile().friends() ? Optional.of(circles.apply(device.owner())) : Optional.empty());
        links.put(wire, link);
        unrecorded.put(wire, device);
        recordEntry(wire, device);
        // From here on, the device with the most connections loses one, wherever they come from.
        open.asked(wire, device.owner().shard() + "/" + device.id());
        link.accept(resumed.isPresent(), offered);
        open.signedIn(wire).ifPresent(surplus -> surplus.abort(Ending.NO_ROOM));
    }

    /** MQTT is not forwarded, so the owner must be told about this device if the account moves. */
    private void recordEntry(Wire wire, Device device) {
        bus.ask(ShardsApi.PEERS, new ShardsApi.ReadPeers(false))
                .compose(peers -> entries.record(device, new Device.Entry(peers.toStableName(), true)))
                .onSuccess(recorded -> {
                    if (recorded) {
                        unrecorded.remove(wire);
                    }
                });
    }

    private static MqttProperties offered() {
        var offered = new MqttProperties();
        offered.add(new IntegerProperty(MqttProperties.RECEIVE_MAXIMUM, Window.SIZE));
        offered.add(new IntegerProperty(MqttProperties.MAXIMUM_PACKET_SIZE, Wire.LARGEST_PACKET));
        offered.add(new IntegerProperty(MqttProperties.SHARED_SUBSCRIPTION_AVAILABLE, 0));
        offered.add(new IntegerProperty(MqttProperties.SUBSCRIPTION_IDENTIFIER_AVAILABLE, 0));
        return offered;
    }

    /** Ends the connections that take too long to sign in, and those whose key is no longer valid. */
    void check() {
        open.overdue(now()).forEach(wire -> wire.abort(Ending.NOT_SIGNED_IN));
        List.copyOf(links.values()).forEach(link -> link.check(keys));
        Map.copyOf(unrecorded).forEach(this::recordEntry);
    }

    void stop() {
        List.copyOf(links.keySet()).forEach(wire -> wire.abort(Ending.STOPPING));
    }

    List<Metric> metrics() {
        return traffic.metrics(links.size());
    }
}
