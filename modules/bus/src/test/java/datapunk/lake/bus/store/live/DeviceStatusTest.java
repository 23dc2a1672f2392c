package datapunk.lake.bus.store.live;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.MessageSettings;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class DeviceStatusTest {
    private static final long HOUR = 3_600_000;

    private static DeviceStatus heardAtZero(OptionalLong usualSilence) {
        var device = new Device(
                new Owner(1),
                "phone",
                Optional.empty(),
                new Device.Profile("Phone", true, false, false, MessageSettings.of(App.OWNTRACKS)));
        return new DeviceStatus(
                device,
                0,
                Optional.empty(),
                OptionalLong.of(0),
                usualSilence,
                Optional.empty(),
                Optional.empty(),
                Counts.ZERO);
    }

    @Test
    void aDeviceIsSilentAfterTwiceItsUsualPauseButBetweenAnHourAndTwoDays() {
        Map.of(OptionalLong.of(8 * HOUR), 16 * HOUR, OptionalLong.of(10_000), HOUR, OptionalLong.empty(), 48 * HOUR)
                .forEach((usual, limit) -> {
                    assertFalse(heardAtZero(usual).isSilent(limit));
                    assertTrue(heardAtZero(usual).isSilent(limit + 1));
                });
    }
}
