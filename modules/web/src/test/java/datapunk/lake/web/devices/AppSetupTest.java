package datapunk.lake.web.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.live.Device;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppSetupTest {
    private static final String KEY = "lk_0123456789abcdef";
    private static final PhoneAddress ADDRESS = new PhoneAddress(
            URI.create("https://lake.example"),
            PhoneAddress.Reach.CONFIGURED,
            Optional.of(new PhoneAddress.Broker(8883, true)));

    private static JsonObject setup(App app) {
        var device = new Device(
                new Owner(1),
                "p",
                Optional.empty(),
                new Device.Profile("P", true, false, false, MessageSettings.of(app)));
        return new AppSetup(ADDRESS, device, KEY).json();
    }

    private static String code(App app, int way) {
        return setup(app)
                .getJsonArray("ways")
                .getJsonObject(way)
                .getJsonObject("code")
                .getString("text");
    }

    private static JsonObject unpacked(String link, String beginning) {
        assertTrue(link.startsWith(beginning), link);
        String packed = URLDecoder.decode(link.substring(beginning.length()), StandardCharsets.UTF_8);
        return Buffer.buffer(Base64.getDecoder().decode(packed)).toJsonObject();
    }

    @Test
    void ownTracksIsSetUpForHttpOrForTheBroker() {
        JsonObject both = JsonObject.of(
                "_type",
                "configuration",
                "auth",
                true,
                "username",
                "lake",
                "password",
                KEY,
                "deviceId",
                "p",
                "tid",
                "p");
        assertEquals(
                both.copy().put("mode", 3).put("url", "https://lake.example/in"),
                unpacked(code(App.OWNTRACKS, 0), "owntracks:///config?inline="));
        assertEquals(
                both.mergeIn(JsonObject.of("mode", 0, "host", "lake.example", "port", 8883, "tls", true, "ws", false)),
                unpacked(code(App.OWNTRACKS, 1), "owntracks:///config?inline="));
    }

    @Test
    void colotaIsToldToSendTheKeyAsBearer() {
        JsonObject config = unpacked(code(App.COLOTA, 0), "colota://setup?config=");
        assertEquals("https://lake.example/in", config.getString("endpoint"));
        assertEquals(JsonObject.of("type", "bearer", "bearerToken", KEY), config.getJsonObject("auth"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "OVERLAND|overland://setup?url=https%3A%2F%2Flake.example%2Fin&token=KEY&device_id=p",
                "GPSLOGGER|gpslogger://properties/https://lake.example/setup/KEY/lake.properties",
                "TRACCAR_CLIENT|https://lake.example/in/KEY?id=p",
                "DAWARICH|{\"server_url\":\"https://lake.example/\",\"api_key\":\"KEY\"}"
            })
    void eachAppGetsTheCodeThatItReads(App app, String expected) {
        assertEquals(expected.replace("KEY", KEY), code(app, 0));
    }

    @Test
    void appsThatGiveUpEarlyAreSetToTheirLongestRetry() throws IOException {
        var profile = new Properties();
        profile.load(new StringReader(AppSetup.gpsLoggerProfile(ADDRESS, KEY)));
        List.of("log_plain_text", "autosend_enabled", "autocustomurl_enabled")
                .forEach(name -> assertEquals("true", profile.getProperty(name), name));

        JsonObject setup = setup(App.TRACCAR_SERVER);
        JsonObject values = setup.getJsonArray("ways").getJsonObject(0).getJsonObject("values");
        long doubled = (1L << Integer.parseInt(values.getString("forward.retry.count"))) - 1;
        long days = Duration.ofMillis(doubled * Long.parseLong(values.getString("forward.retry.delay")))
                .toDays();
        assertTrue(setup.getString("whileUnreachable").contains("for " + days + " days"), setup::encode);
    }
}
