package datapunk.lake.mqtt.broker;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceKeys;
import datapunk.lake.mqtt.flow.Window;
import datapunk.lake.mqtt.topic.TopicFilter;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.Future;
import io.vertx.mqtt.MqttEndpoint;
import io.vertx.mqtt.messages.MqttPublishMessage;
import io.vertx.mqtt.messages.codes.MqttDisconnectReasonCode;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;

/** The connection of a device that has signed in: takes what it publishes, and acknowledges what is committed. */
final class Link implements Wire.Reader {
    private static final Logger LOG = Logger.getLogger(Link.class.getName());

    private final Wire wire;
    private final MqttEndpoint endpoint;
    private final Traffic traffic;
    private final Session session;
    private final Subscriber subscriber;
    private final Runnable resume;
    private final Window window;
    private Device device;
    private Future<Done> turn = Future.succeededFuture(Done.DONE);
    private Optional<Publication> will;

    /** @param circle its friends, if it has any */
    Link(Wire wire, Device device, Session session, Traffic traffic, Optional<Circle> circle) {
        this.wire = wire;
        this.endpoint = wire.greeted().result();
        this.device = device;
        this.session = session;
        this.traffic = traffic;
        this.subscriber = new Subscriber(wire, device.id(), session, circle);
        this.resume = wire::resume;
        this.window = new Window(resume);
        this.will = Optional.of(endpoint.will())
                .filter(last -> last.isWillFlag() && TopicFilter.isTopic(last.getWillTopic()))
                .map(last -> Publication.of(
                        last.getWillTopic(),
                        last.getWillMessage(),
                        MqttQoS.valueOf(Math.min(last.getWillQos(), 1)),
                        last.isWillRetain()));
    }

    /** Answers CONNECT. @param resumed whether the session is that of an earlier connection */
    void accept(boolean resumed, MqttProperties offered) {
        endpoint.publishHandler(this::published);
        endpoint.publishReleaseHandler(packet -> {
            session.release(packet);
            endpoint.publishComplete(packet);
        });
        endpoint.disconnectMessageHandler(
                goodbye -> will = will.filter(_ -> goodbye.code() != MqttDisconnectReasonCode.NORMAL));
        endpoint.accept(resumed, offered);
        subscriber.begin();
        wire.ended().onSuccess(_ -> will.ifPresent(last -> keep(last).onSuccess(_ -> subscriber.share(device, last))));
        wire.open(this);
    }

    @Override
    public boolean isReady() {
        return turn.isComplete() && window.hasRoom() && subscriber.isReady() && traffic.hasRoom(resume);
    }

    @Override
    public void ending(Ending why) {
        if (why == Ending.KEY_REVOKED || why == Ending.STOPPING || why == Ending.FRIENDS_CHANGED) {
            will = Optional.empty();
        }
        LOG.info(() -> "event=mqtt-closed device=" + device.id() + " why=" + why.code());
    }

    private void published(MqttPublishMessage packet) {
        var publication = Publication.of(packet.topicName(), packet.payload(), packet.qosLevel(), packet.isRetain());
        boolean once = publication.qos() == MqttQoS.EXACTLY_ONCE;
        boolean known = once && packet.isDup() && session.isKept(packet.messageId(), publication);
        turn = traffic.turn(wire, device);
        turn.onFailure(_ -> traffic.dropped());
        Future<?> commit = known ? turn : turn.compose(_ -> keep(publication));
        window.add(commit, publication.message().body().length, () -> {
            if (once) {
                session.kept(packet.messageId(), publication);
            }
            if (!known) {
                subscriber.share(device, publication);
            }
            if (endpoint.isConnected()) {
                packet.ack();
            }
        });
        commit.onFailure(_ -> wire.abort(Ending.STORE_AWAY));
    }

    private Future<?> keep(Publication publication) {
        return publication.isEmpty() ? Future.succeededFuture() : traffic.keep(device, publication.message());
    }

    /** Follows the settings of the device, and ends if its key is no longer valid. */
    void check(DeviceKeys keys) {
        keys.find(endpoint.auth().getPassword())
                .onComplete(
                        now -> {
                            if (!now.owner().equals(device.owner()) || !now.id().equals(device.id())) {
                                wire.abort(Ending.KEY_REVOKED);
                            } else if (now.profile().friends()
                                    != device.profile().friends()) {
                                wire.abort(Ending.FRIENDS_CHANGED);
                            } else {
                                device = now;
                            }
                        },
                        error -> {
                            if (isWrongKey(error)) {
                                wire.abort(Ending.KEY_REVOKED);
                            }
                        });
    }

    static boolean isWrongKey(Throwable error) {
        return error instanceof FaultException e
                && Set.of(DeviceApi.KEY_UNKNOWN, DeviceApi.KEY_EXPIRED, AccountApi.DISABLED.code())
                        .contains(e.fault().code());
    }
}
