package datapunk.lake.mqtt.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.bus.store.live.Device;
import datapunk.lake.model.live.FamilyTopics;
import datapunk.lake.mqtt.topic.Told;
import datapunk.lake.mqtt.topic.TopicFilter;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttSubscriptionOption;
import io.netty.handler.codec.mqtt.MqttSubscriptionOption.RetainedHandlingPolicy;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.vertx.mqtt.MqttEndpoint;
import io.vertx.mqtt.MqttTopicSubscription;
import io.vertx.mqtt.messages.MqttSubscribeMessage;
import io.vertx.mqtt.messages.MqttUnsubscribeMessage;
import io.vertx.mqtt.messages.codes.MqttUnsubAckReasonCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The subscriptions of one connection. Those of a device without friends are granted and stay silent, because apps take a
 * refusal for a broken connection.
 */
final class Subscriber {
    private final Wire wire;
    private final MqttEndpoint endpoint;
    private final String device;
    private final Session session;
    private final Optional<Circle> circle;
    private final Outbox outbox;
    private final boolean encrypted;
    private final Told told = new Told();
    private boolean ready = true;

    Subscriber(Wire wire, String device, Session session, Optional<Circle> circle) {
        this.wire = wire;
        this.endpoint = wire.greeted().result();
        this.device = device;
        this.session = session;
        this.circle = circle;
        this.outbox = new Outbox(endpoint, wire);
        this.encrypted = endpoint.isSsl();
    }

    /** Joins the friends. A session that goes on gets what is retained, in place of what it has missed. */
    void begin() {
        endpoint.subscribeHandler(asked -> whenFresh(() -> subscribe(asked)));
        endpoint.unsubscribeHandler(this::unsubscribe);
        circle.ifPresent(friends -> wire.ended().onSuccess(_ -> friends.leave(this)));
        if (!session.subscriptions().isEmpty()) {
            whenFresh(() -> {
                removeFormerFamily();
                sendRetained(session.subscriptions());
            });
        }
    }

    /** Takes those members off the app's map whom it has seen in this session and may no longer see. */
    private void removeFormerFamily() {
        Map<String, String> current =
                circle.map(friends -> friends.describedFor(this)).orElse(Map.of());
        List.copyOf(session.familyTopics()).stream()
                .filter(topic -> !current.containsKey(topic))
                .forEach(topic -> offer(letter(topic, ""), false));
    }

    boolean isReady() {
        return ready;
    }

    /** Whether this is a connection of that device. */
    boolean isOf(Device other) {
        return other.id().equals(device);
    }

    /** Whether it may be told in plain text where a device is, which perhaps encrypts its own messages. */
    boolean mayLocate(Device other) {
        return encrypted || other.profile().settings().secret().isEmpty();
    }

    /** Passes on what was published on this connection, unless it is on a topic of the family. */
    void share(Device sender, Publication publication) {
        if (!FamilyTopics.matches(publication.message().topic())) {
            circle.ifPresent(friends -> friends.share(this, Shared.of(sender, publication)));
        }
    }

    private void whenFresh(Runnable then) {
        if (circle.isEmpty()) {
            then.run();
            return;
        }
        ready = false;
        circle.get()
                .refresh()
                .onComplete(
                        _ -> {
                            if (endpoint.isConnected() && !wire.ended().isComplete()) {
                                then.run();
                            }
                            ready = true;
                            wire.resume();
                        },
                        _ -> wire.abort(Ending.STORE_AWAY));
    }

    private void subscribe(MqttSubscribeMessage asked) {
        Map<TopicFilter, MqttSubscriptionOption> wantRetained = new HashMap<>();
        List<MqttQoS> granted = new ArrayList<>();
        for (MqttTopicSubscription one : asked.topicSubscriptions()) {
            Optional<TopicFilter> filter = TopicFilter.parse(one.topicName());
            boolean known = filter.filter(session.subscriptions()::containsKey).isPresent();
            MqttSubscriptionOption option = one.subscriptionOption();
            if (filter.isEmpty() || !session.subscribe(filter.get(), option)) {
                granted.add(MqttQoS.FAILURE);
                continue;
            }
            granted.add(MqttQoS.valueOf(Math.min(option.qos().value(), 1)));
            RetainedHandlingPolicy policy = option.retainHandling();
            if (policy == RetainedHandlingPolicy.SEND_AT_SUBSCRIBE
                    || !known && policy != RetainedHandlingPolicy.DONT_SEND_AT_SUBSCRIBE) {
                wantRetained.put(filter.get(), option);
            }
        }
        endpoint.subscribeAcknowledge(asked.messageId(), granted);
        sendRetained(wantRetained);
    }

    private void unsubscribe(MqttUnsubscribeMessage asked) {
        List<MqttUnsubAckReasonCode> codes = new ArrayList<>();
        for (String topic : asked.topics()) {
            codes.add(
                    TopicFilter.parse(topic).map(session::unsubscribe).orElse(false)
                            ? MqttUnsubAckReasonCode.SUCCESS
                            : MqttUnsubAckReasonCode.NO_SUBSCRIPTION_EXISTED);
        }
        boolean explains = endpoint.protocolVersion() == MqttVersion.MQTT_5.protocolLevel();
        endpoint.unsubscribeAcknowledge(asked.messageId(), explains ? codes : List.of(), MqttProperties.NO_PROPERTIES);
    }

    private void sendRetained(Map<TopicFilter, MqttSubscriptionOption> filters) {
        circle.ifPresent(friends -> {
            friends.join(this);
            List<Outbox.Letter> letters = friends.retainedFor(this);
            Map<String, String> described = friends.describedFor(this);
            told.changesTo(described);
            described.forEach((topic, payload) -> letters.add(letter(topic, payload)));
            letters.forEach(
                    letter -> send(letter, matching(filters, letter.topic()).toList(), true));
        });
    }

    private static Outbox.Letter letter(String topic, String payload) {
        return new Outbox.Letter(topic, payload.getBytes(UTF_8), true, true);
    }

    /** Sends what has changed of that which the lake says about the friends. @param taken topics that stay as they are */
    void update(Map<String, String> described, Set<String> taken) {
        told.changesTo(described).forEach((topic, payload) -> {
            if (!payload.isEmpty() || !taken.contains(topic)) {
                offer(letter(topic, payload), false);
            }
        });
    }

    /** Sends a new message if it is subscribed to. @param local whether it was published on this connection */
    void offer(Outbox.Letter letter, boolean local) {
        List<MqttSubscriptionOption> options = matching(session.subscriptions(), letter.topic())
                .filter(option -> !local || !option.isNoLocal())
                .toList();
        send(
                letter,
                options,
                letter.retain() && options.stream().anyMatch(MqttSubscriptionOption::isRetainAsPublished));
    }

    private static Stream<MqttSubscriptionOption> matching(
            Map<TopicFilter, MqttSubscriptionOption> filters, String topic) {
        return filters.entrySet().stream()
                .filter(one -> one.getKey().matches(topic))
                .map(Map.Entry::getValue);
    }

    private void send(Outbox.Letter letter, List<MqttSubscriptionOption> options, boolean retain) {
        if (!options.isEmpty()) {
            if (FamilyTopics.matches(letter.topic())) {
                // A slow client must get neither a trail nor the position of somebody who has left.
                outbox.withdraw(letter.topic());
                session.rememberFamilyTopic(letter.topic());
            }
            boolean acknowledged =
                    letter.acknowledged() && options.stream().anyMatch(option -> option.qos() != MqttQoS.AT_MOST_ONCE);
            outbox.add(new Outbox.Letter(letter.topic(), letter.payload(), acknowledged, retain));
        }
    }
}
