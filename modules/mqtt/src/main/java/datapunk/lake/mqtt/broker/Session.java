package datapunk.lake.mqtt.broker;

import datapunk.lake.mqtt.flow.Window;
import datapunk.lake.mqtt.topic.TopicFilter;
import io.netty.handler.codec.mqtt.MqttSubscriptionOption;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/** What the broker remembers of a client, if it wishes also from one connection to the next. */
final class Session {
    private static final int MOST_SUBSCRIPTIONS = 32;

    private final Map<TopicFilter, MqttSubscriptionOption> subscriptions = new HashMap<>();

    /** Fingerprints of the messages of QoS 2 that are kept and not yet released, by packet id. */
    private final SequencedMap<Integer, Integer> unreleased = new LinkedHashMap<>();

    /** The family's topics that were sent. An app may miss a removal while it is offline, so they stay in here. */
    private final Set<String> familyTopics = new LinkedHashSet<>();

    Set<String> familyTopics() {
        return Collections.unmodifiableSet(familyTopics);
    }

    void rememberFamilyTopic(String topic) {
        familyTopics.add(topic);
    }

    Map<TopicFilter, MqttSubscriptionOption> subscriptions() {
        return Collections.unmodifiableMap(subscriptions);
    }

    /** Adds or replaces a subscription. @return false if there are too many */
    boolean subscribe(TopicFilter filter, MqttSubscriptionOption option) {
        boolean fits = subscriptions.size() < MOST_SUBSCRIPTIONS || subscriptions.containsKey(filter);
        if (fits) {
            subscriptions.put(filter, option);
        }
        return fits;
    }

    boolean unsubscribe(TopicFilter filter) {
        return subscriptions.remove(filter) != null;
    }

    void kept(int packet, Publication publication) {
        unreleased.putLast(packet, publication.fingerprint());
        if (unreleased.size() > Window.SIZE) {
            unreleased.pollFirstEntry();
        }
    }

    boolean isKept(int packet, Publication publication) {
        return Objects.equals(unreleased.get(packet), publication.fingerprint());
    }

    void release(int packet) {
        unreleased.remove(packet);
    }
}
