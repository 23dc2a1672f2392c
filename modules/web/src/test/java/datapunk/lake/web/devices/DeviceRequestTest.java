package datapunk.lake.web.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.model.live.SpeedUnit;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceRequestTest {
    private static DeviceRequest request(String json) {
        return new DeviceRequest(Buffer.buffer(json.replace('`', '"')), DeviceRequest.OF_BOTH);
    }

    @Test
    void aChangeKeepsWhatItDoesNotNameAndNullRemoves() {
        Device.Profile before = request(
                        "{`name`:` Van `,`app`:`traccar-server`,`speedUnit`:`kn`,`secret`:`s`,`mapping`:{`lat`:`/y`}}")
                .profile();
        var settings = new MessageSettings(App.TRACCAR_SERVER, Optional.of(SpeedUnit.KNOTS), "s", Map.of("lat", "/y"));

        assertEquals(
                new Device.Profile("Van", false, true, false, settings),
                request("{`own`:false}").change(before));
        assertEquals(
                MessageSettings.of(App.TRACCAR_SERVER),
                request("{`speedUnit`:null,`secret`:null,`mapping`:null}")
                        .change(before)
                        .settings());
    }

    @Test
    void eachKeyIsNewUnlessOneIsBrought() {
        assertTrue(request("").key().matches("lk_[0-9a-f]{32}"));
        assertNotEquals(request("").key(), request("").key());
        assertEquals("0123456789abcdef", request("{`key`:` 0123456789abcdef `}").key());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[1]|JSON object",
                "{`name`|JSON object",
                "{}|device name must be",
                "{`name`:`a\\u0000`}|device name must be",
                "{`name`:7}|must be a string",
                "{`nmae`:`a`}|only have",
                "{`name`:`a`,`app`:`x`}|owntracks",
                "{`name`:`a`,`own`:null}|true or false",
                "{`name`:`a`,`speedUnit`:`c`}|km/h",
                "{`name`:`a`,`secret`:`äääääääääääääääää`}|32 bytes",
                "{`name`:`a`,`mapping`:{`lat`:`y`}}|Pointer",
                "{`name`:`a`,`key`:`short`}|16 to 128",
                "{`name`:`a`,`key`:`0123456789/abcdef`}|16 to 128",
                "{`name`:`a`,`expires`:`1969-01-01T00:00:00Z`}|future",
                "{`name`:`a`,`expires`:`+999999999-01-01T00:00:00Z`}|future"
            })
    void whatIsWrongIsNamed(String json, String hint) {
        FaultException refused = assertThrows(FaultException.class, () -> {
            request(json).profile();
            request(json).key();
            request(json).expires(Instant.EPOCH);
        });
        assertTrue(refused.fault().detail().contains(hint), refused.fault().detail());
    }
}
