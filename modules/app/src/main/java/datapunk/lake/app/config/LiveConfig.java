package datapunk.lake.app.config;

import datapunk.lake.mqtt.MqttConfig;
import datapunk.lake.mqtt.broker.BrokerConfig;
import datapunk.lake.mqtt.client.ClientConfig;
import datapunk.lake.mqtt.topic.OutTopics;
import datapunk.lake.pubsub.PubSubConfig;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/** The ways besides HTTP on which messages come. */
public record LiveConfig(MqttConfig mqtt, Optional<PubSubConfig> pubSub) {
    /** None of them. */
    public static final LiveConfig OFF = new LiveConfig(MqttConfig.OFF, Optional.empty());

    /** @param data folder against which files are resolved */
    static LiveConfig of(Settings s, Path data) {
        try {
            return new LiveConfig(mqtt(s, data), pubSub(s, data));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    private static MqttConfig mqtt(Settings s, Path data) {
        needs(s, Setting.MQTT_TLS_PORT, Setting.TLS_CERTIFICATE);
        needs(s, Setting.MQTT_DISCOVERY, Setting.MQTT_OUT);
        String id = s.text(Setting.MQTT_CLIENT_ID)
                .filter(text -> text.matches("[\\w-]{1,64}"))
                .orElseThrow(() -> new ConfigException(
                        "lake.mqtt.client.id must consist of at most 64 letters, digits and hyphens."));
        return new MqttConfig(
                new BrokerConfig(
                        s.text(Setting.HOST).orElse("127.0.0.1"),
                        port(s, Setting.MQTT_PORT),
                        port(s, Setting.MQTT_TLS_PORT)),
                s.text(Setting.MQTT_CLIENT_URL)
                        .map(url -> ClientConfig.parse(
                                url,
                                id,
                                s.text(Setting.MQTT_CLIENT_TOPICS).orElse(""),
                                s.path(Setting.MQTT_CLIENT_CA, data))),
                s.text(Setting.MQTT_OUT).map(prefix -> new OutTopics(prefix, s.text(Setting.MQTT_DISCOVERY), id)));
    }

    private static Optional<PubSubConfig> pubSub(Settings s, Path data) {
        return s.text(Setting.PUBSUB_SUBSCRIPTION)
                .map(name -> new PubSubConfig(
                        name,
                        s.path(Setting.PUBSUB_CREDENTIALS, data),
                        s.text(Setting.PUBSUB_ENDPOINT).orElse("")));
    }

    private static OptionalInt port(Settings s, Setting setting) {
        return s.text(setting).isEmpty() ? OptionalInt.empty() : OptionalInt.of((int) s.number(setting, 1, 65_535));
    }

    static void needs(Settings s, Setting given, Setting needed) {
        if (s.text(given).isPresent() && s.text(needed).isEmpty()) {
            throw new ConfigException(given.key() + " requires " + needed.key() + ". Set both.");
        }
    }
}
