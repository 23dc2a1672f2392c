package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.Seen;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceApi.ChangeDevice;
import datapunk.lake.bus.store.live.DeviceStatus;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Device ownership, and the devices behind a gateway. */
@Tag("integrity")
class LiveDevicesIT extends LiveTestCase {
    @Test
    void theDeviceOfSomebodyElseMakesNoDays() throws Exception {
        Device phone = phone();
        send(lake, phone, TUESDAY, points(0, 120));
        for (boolean own : List.of(true, false, true)) {
            phone = lake.ask(
                    DeviceApi.CHANGE,
                    new ChangeDevice(
                            phone.owner(),
                            phone.id(),
                            phone.profile(),
                            new Device.Profile(
                                    "Tablet " + own,
                                    own,
                                    false,
                                    false,
                                    phone.profile().settings()),
                            Seen.NOTHING));
            settle(phone);
            assertEquals(own ? "1" : "0", select(phone, "count(*) from stay"));
            assertEquals("Tablet " + own, select(phone, "label from device"));
        }
    }

    @Test
    void eachSenderBehindAGatewayBecomesADeviceWithItsLastPosition() throws Exception {
        Device gateway = add(phone().owner(), true);
        for (String sender : List.of("ann/car", "bo/bike", "ann/car")) {
            send(lake, gateway, TUESDAY, List.of(point(1).replace("}", ",\"topic\":\"owntracks/" + sender + "\"}")));
        }
        List<DeviceStatus> devices = devices(gateway);
        assertEquals(
                List.of("noras-phone", "noras-phone-2", "ann-car", "bo-bike"),
                devices.stream().map(status -> status.device().id()).toList());
        DeviceStatus car = devices.get(2);
        assertEquals(new Counts(4, 2, 2, 0, 0), car.counts());
        assertEquals("DK", car.position().orElseThrow().locality().countryCode());
        assertEquals(9, car.position().orElseThrow().accuracy());
        assertEquals(80, car.battery().orElseThrow().percent());
    }

    @Test
    void aTrackerBehindTraccarGetsItsNameFromThereAndIsKnownByItsIdentifier() throws Exception {
        Device gateway = add(phone().owner(), true);
        for (String tracker : List.of("1,'name':'Van'", "1,'name':'Renamed'", "2,'name':'Van'", "3")) {
            String body = "{'position':{'latitude':55,'longitude':12},'device':{'uniqueId':" + tracker + "}}";
            send(lake, gateway, TUESDAY, List.of(body.replace('\'', '"')));
        }
        assertEquals(
                List.of("Van", "Van", "3"),
                devices(gateway).stream()
                        .skip(2)
                        .map(status -> status.device().profile().name())
                        .toList());
    }
}
