package datapunk.lake.mqtt;

import datapunk.lake.mqtt.broker.BrokerConfig;
import datapunk.lake.mqtt.client.ClientConfig;
import datapunk.lake.mqtt.topic.OutTopics;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Configuration of MQTT.
 *
 * @param broker the lake's own
 * @param client another broker to which the lake connects
 * @param out where it publishes its devices and events
 */
public record MqttConfig(BrokerConfig broker, Optional<ClientConfig> client, Optional<OutTopics> out) {
    /** Neither broker nor client. */
    public static final MqttConfig OFF = new MqttConfig(
            new BrokerConfig("", OptionalInt.empty(), OptionalInt.empty()), Optional.empty(), Optional.empty());

    public MqttConfig {
        if (out.isPresent() && client.isEmpty() && !broker.isOn()) {
            throw new IllegalArgumentException(
                    "lake.mqtt.out needs a broker: set lake.mqtt.client.url or lake.mqtt.port.");
        }
        if (out.isEmpty() && client.filter(other -> other.topics().isEmpty()).isPresent()) {
            throw new IllegalArgumentException(
                    "With lake.mqtt.client.url, set lake.mqtt.client.topics or lake.mqtt.out.");
        }
    }

    /** Whether there is anything to start. */
    public boolean isOn() {
        return broker.isOn() || client.isPresent();
    }
}
