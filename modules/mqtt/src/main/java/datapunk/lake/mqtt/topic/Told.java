package datapunk.lake.mqtt.topic;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The retained messages that somebody has got, so that only what changes is published. */
public final class Told {
    private Map<String, String> told = new HashMap<>();

    /** Notes a message that is there from an earlier time. */
    public void found(String topic, String payload) {
        told.putIfAbsent(topic, payload);
    }

    /** What has to be published so that exactly these messages are there; an empty payload removes one. */
    public Map<String, String> changesTo(Map<String, String> wanted) {
        Map<String, String> changes = new LinkedHashMap<>(wanted);
        changes.entrySet().removeIf(message -> message.getValue().equals(told.get(message.getKey())));
        told.keySet().stream().filter(topic -> !wanted.containsKey(topic)).forEach(topic -> changes.put(topic, ""));
        told = new HashMap<>(wanted);
        return changes;
    }
}
