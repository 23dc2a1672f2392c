package datapunk.lake.app.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveConfigTest {
    private static LiveConfig of(Map<String, String> environment) {
        return LiveConfig.of(Settings.of(environment), Path.of("data"));
    }

    @Test
    void nothingListensOrConnectsUnlessItIsAskedFor() {
        assertFalse(of(Map.of()).mqtt().isOn());
        assertEquals(Optional.empty(), of(Map.of()).pubSub());
        LiveConfig client = of(Map.of("LAKE_MQTT_CLIENT_URL", "mqtts://nora:secret@home"));
        assertEquals("home:8883", client.mqtt().client().orElseThrow().toString());
    }

    @ParameterizedTest
    @CsvSource({
        "LAKE_MQTT_TLS_PORT,8883,lake.tls.certificate",
        "LAKE_MQTT_OUT,lake,needs a broker",
        "LAKE_MQTT_OUT,true,such as lake",
        "LAKE_MQTT_DISCOVERY,homeassistant,lake.mqtt.out",
        "LAKE_MQTT_CLIENT_URL,mqtt://nora:secret@@home,%40",
        "LAKE_MQTT_CLIENT_URL,home:1883,mqtt://",
        "LAKE_PUBSUB_SUBSCRIPTION,lake,projects/PROJECT"
    })
    void aWrongSettingIsExplainedWithoutItsPassword(String variable, String value, String advice) {
        String sentence = assertThrows(ConfigException.class, () -> of(Map.of(variable, value)))
                .getMessage();
        assertTrue(sentence.contains(advice) && !sentence.contains("secret"), sentence);
    }
}
