package datapunk.lake.geo;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HemispheresTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Australia/Brisbane",
                "Africa/Johannesburg",
                "America/Sao_Paulo",
                "America/Buenos_Aires",
                "Pacific/Auckland",
                "Pacific/Apia",
                "Indian/Mauritius",
                "Indian/Reunion"
            })
    void southernZones(String zone) {
        assertTrue(Hemispheres.isSouthern(ZoneId.of(zone)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Europe/Dublin", "Asia/Dubai", "Asia/Calcutta", "America/New_York", "UTC", "Etc/GMT-10", "+10:00"
            })
    void otherZones(String zone) {
        assertFalse(Hemispheres.isSouthern(ZoneId.of(zone)));
    }
}
