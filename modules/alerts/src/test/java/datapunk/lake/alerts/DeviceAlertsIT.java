package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Alerts about devices that send real messages. */
class DeviceAlertsIT extends AlertTestCase {
    @AutoClose
    private LakeProcess lake;

    @BeforeEach
    void start() throws IOException {
        lake = process("a").withIngest().withAlerts(inbox.webhook());
    }

    private Device device(String name) {
        var profile = new Device.Profile(name, true, false, false, MessageSettings.of(App.OWNTRACKS));
        var key = new DeviceApi.Key(UUID.randomUUID().toString(), OptionalLong.empty());
        return lake.ask(DeviceApi.ADD, new DeviceApi.AddDevice(LakeProcess.OWNER, profile, key));
    }

    /** Sends messages at an interval, the last one at this time. */
    private Device send(Device device, int messages, Duration interval, Instant last, double latitude) {
        for (int i = messages - 1; i >= 0; i--) {
            Instant time = last.minus(interval.multipliedBy(i));
            byte[] body = JsonObject.of(
                            "_type", "location", "tst", time.getEpochSecond(), "lat", latitude, "lon", 12.57)
                    .toBuffer()
                    .getBytes();
            var message = new Message(body, "", Map.of(), "", App.OTHER, time.toEpochMilli());
            lake.ask(LiveApi.RECEIVE, new LiveApi.Receive(device, message, Optional.empty()));
        }
        lake.ask(TailApi.FOLD, new TailApi.FoldTail(LakeProcess.OWNER));
        return device;
    }

    private Device regular(String name, Instant last) {
        return send(device(name), 10, Duration.ofHours(8), last, 55.67);
    }

    @Test
    void onlyADeviceThatNormallySendsAndIsInUseFallsSilent() {
        Instant now = clock.instant();
        Device phone = regular("Zoë’s 📱", now);
        device("Never used");
        send(device("Tried once"), 2, Duration.ofMinutes(1), now, 55.67);
        send(device("Weekly"), 4, Duration.ofDays(7), now, 55.67);
        regular("Abandoned", now.minus(Duration.ofDays(90)));
        lake.ask(
                DeviceApi.SET_KEY,
                new DeviceApi.SetKey(LakeProcess.OWNER, regular("Revoked", now).id(), Optional.empty()));
        lake.ask(
                DeviceApi.REMOVE,
                new DeviceApi.RemoveDevice(
                        LakeProcess.OWNER, regular("Removed", now).id(), false));

        assertEquals(List.of(), lake.titlesAfter(Duration.ofHours(23)));
        assertEquals(List.of("Zoë’s 📱 has stopped sending"), lake.titlesAfter(Duration.ofHours(1)));

        send(phone, 1, Duration.ZERO, clock.instant(), 55.67);
        assertEquals(List.of(), lake.titles());
        assertEquals(List.of("firing device-silent", "resolved device-silent"), inbox.received(lake));
        assertFalse(inbox.posts.getFirst().body().contains("12.57,"));
    }

    @Test
    void aDeviceGetsAnHourAfterTheLakeWasOffAndItsAlertIsDeletedWithItsData() {
        Device phone = regular("Phone", clock.instant().minus(Duration.ofDays(3)));
        assertEquals(List.of(), lake.titlesAfter(Duration.ofMinutes(59)));
        assertEquals(List.of("Phone has stopped sending"), lake.titlesAfter(Duration.ofMinutes(1)));

        lake.ask(DeviceApi.REMOVE, new DeviceApi.RemoveDevice(LakeProcess.OWNER, phone.id(), true));
        assertEquals(List.of(), lake.overview().alerts());
    }

    @Test
    void rejectedMessagesFireUntilADayIsGoodAgain() {
        // Both days are recent at any time of day, and neither is so far ahead that its points are rejected.
        ZoneId zone = ZoneId.systemDefault();
        Instant today = LocalDate.now(zone).atStartOfDay(zone).toInstant().plusSeconds(60);
        Instant yesterday = today.minus(Duration.ofHours(1));
        Device tracker = send(device("Tracker"), 19, Duration.ofSeconds(1), yesterday, 95);
        assertEquals(List.of(), lake.titles());
        send(tracker, 1, Duration.ZERO, yesterday.plusSeconds(1), 95);
        assertEquals(
                "20 of 20 records of one day were rejected.",
                lake.check().getFirst().text().detail());

        send(tracker, 20, Duration.ofSeconds(1), today, 55.67);
        assertEquals(List.of(), lake.titles());
        assertEquals(List.of("firing live-rejects", "resolved live-rejects"), inbox.received(lake));
    }
}
