package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceApi.RemoveDevice;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.bus.store.live.JournalApi.ForgetJournal;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.kind.KindSelection;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deleting live data by day, device, period and kind. */
@Tag("integrity")
class LiveDeletionIT extends LiveTestCase {
    @Test
    void forgettingTuesdayLeavesALakeThatNeverGotIt() throws Exception {
        Device phone = phone();
        send(lake, phone, TUESDAY, points(0, 900));
        send(lake, phone, WEDNESDAY, points(600, 1200));
        send(lake, phone, TUESDAY, List.of("no protocol at all", point(2000)));
        var forget = new ForgetJournal(phone.owner(), phone.id(), TUESDAY);
        assertEquals(2 * 601, lake.ask(JournalApi.FORGET, forget).removed());
        Device never = phone();
        send(lake, never, WEDNESDAY, points(600, 1200));
        assertEquals(content(never), content(phone));
        assertEquals(
                (MONDAY + 1199 * 60) * 1000,
                devices(phone).getFirst().position().orElseThrow().time());
        assertEquals(
                "journal-unknown",
                assertThrows(FaultException.class, () -> lake.ask(JournalApi.FORGET, forget))
                        .fault()
                        .code());
    }

    @Test
    void aForgottenDeviceLeavesNothingAndIsNotAcknowledgedAnyMore() throws Exception {
        Device phone = phone();
        send(lake, phone, TUESDAY, List.of(point(1), "?", "{\"_type\":\"lwt\",\"tst\":" + MONDAY + "}"));
        assertEquals(
                3,
                lake.ask(DeviceApi.REMOVE, new RemoveDevice(phone.owner(), phone.id(), true))
                        .removed());
        assertEquals(
                "device-removed",
                assertThrows(FaultException.class, () -> send(behind, phone, TUESDAY, points(2, 3)))
                        .fault()
                        .code());
        assertEquals(content(phone()), content(phone));
    }

    @Test
    void aDeletedTimeStaysDeletedWhenThePhoneSendsItAgain() throws Exception {
        Device phone = phone();
        String bad = point(15).replace("12.57", "912.57");
        send(lake, phone, TUESDAY, points(0, 30));
        send(lake, phone, TUESDAY, List.of(bad));
        lake.ask(
                StoreApi.CORRECT,
                new StoreApi.Correct(
                        phone.owner(), List.of(new Correction.Delete((MONDAY + 600) * 1000, (MONDAY + 1200) * 1000))));
        assertEquals("20", select(phone, "count(*) from fix"));
        send(lake, phone, WEDNESDAY, points(0, 30));
        send(lake, phone, WEDNESDAY, List.of(bad));
        assertEquals(
                Map.of("deleted-by-you", 10L, "longitude-out-of-range", 1L),
                journals(phone).getFirst().rejects());
        assertEquals("20", select(phone, "count(*) from fix"));
        assertEquals(
                "0",
                select(
                        phone,
                        "count(*) filter (where message is not null or rejects::text like '%55.67%') from rejected_message"));
    }

    @Test
    void theRegionsThatAPhoneReportsGoWithADeletedTimeAndWithAllPlaces() throws Exception {
        Device phone = phone();
        String zone = "{\"type\":\"update_location\",\"data\":{\"location_name\":\"Clinic\",\"time\":%d}}";
        List<String> reports = List.of(
                point(15).replace("location", "transition"),
                point(25).replace("location", "transition"),
                zone.formatted(MONDAY + 900),
                zone.formatted(MONDAY + 1500));
        send(lake, phone, TUESDAY, reports);
        var deletion = new Correction.Delete((MONDAY + 600) * 1000, (MONDAY + 1200) * 1000);
        lake.ask(StoreApi.CORRECT, new StoreApi.Correct(phone.owner(), List.of(deletion)));
        assertEquals("2", select(phone, "count(*) from item"));
        send(lake, phone, WEDNESDAY, reports);
        assertEquals(Map.of("deleted-by-you", 2L), journals(phone).getFirst().rejects());
        lake.ask(
                StoreWriteApi.REMOVE_KINDS,
                new StoreWriteApi.RemoveKinds(phone.owner(), Optional.empty(), KindSelection.parse(List.of("places"))));
        assertEquals("0", select(phone, "count(*) from item"));
    }

    @Test
    void aForgottenTrackerLeavesNothingInTheQuarantineOfItsGateway() throws Exception {
        Device gateway = add(phone().owner(), true);
        String bad = "lat=55.67&lon=12.57&time=never&device=";
        send(lake, gateway, TUESDAY, List.of("lat=1&lon=1&device=ann", bad + "ann", bad + "bo"));
        send(lake, gateway, WEDNESDAY, List.of(bad + "ann"));
        String kept =
                "count(*) filter (where message is not null or rejects::text like '%55.67%') from rejected_message";
        lake.ask(JournalApi.FORGET, new ForgetJournal(gateway.owner(), "ann", TUESDAY));
        assertEquals("2", select(gateway, kept));
        lake.ask(DeviceApi.REMOVE, new RemoveDevice(gateway.owner(), "ann", true));
        assertEquals("1", select(gateway, kept));
    }

    @Test
    void deletingATimeAndRemovingAKindReachWhatIsHeld() throws Exception {
        Device phone = phone();
        // The second message has no point, so a compaction that finds it alone needs an obstacle of its own.
        List<String> tables = List.of("stream", "rejected_message");
        for (String table : tables) {
            execute("alter table %s add constraint holding check (shard_key <> %d)"
                    .formatted(table, phone.owner().shard()));
        }
        send(lake, phone, TUESDAY, points(0, 30));
        send(lake, phone, TUESDAY, List.of("{at the clinic " + (MONDAY + 700)));
        String quoted = "count(*) filter (where position('clinic' in data) > 0) from tail";
        assertEquals("1", select(phone, quoted));

        var deletion = new Correction.Delete((MONDAY + 600) * 1000, (MONDAY + 1200) * 1000);
        lake.ask(StoreApi.CORRECT, new StoreApi.Correct(phone.owner(), List.of(deletion)));
        assertEquals("0", select(phone, quoted));
        assertEquals(Map.of("deleted-by-you", 11L), journals(phone).getFirst().rejects());
        send(lake, phone, TUESDAY, List.of(point(15)));
        assertEquals(Map.of("deleted-by-you", 12L), journals(phone).getFirst().rejects());
        lake.ask(
                StoreWriteApi.REMOVE_KINDS,
                new StoreWriteApi.RemoveKinds(phone.owner(), Optional.empty(), Set.of(ObservationKind.FIX)));

        for (String table : tables) {
            execute("alter table " + table + " drop constraint holding");
        }
        execute("update tail set held = null where shard_key = " + phone.owner().shard());
        assertEquals(new Counts(63, 30, 1, 0, 32), journals(phone).getFirst().counts());
        assertEquals("0", select(phone, "count(*) from fix"));
    }

    @Test
    void deletingAnItemReachesItsHeldCopies() throws Exception {
        Device phone = phone();
        String event = "{\"_type\":\"transition\",\"event\":\"enter\",\"desc\":\"clinic\",\"lat\":1,\"lon\":1,\"tst\":"
                + MONDAY + "}";
        send(lake, phone, TUESDAY, List.of(event));
        settle(phone);
        var id = new ItemId(MONDAY * 1000, UUID.fromString(select(phone, "id from item")));
        execute("alter table support add constraint holding check (shard_key <> %d) not valid"
                .formatted(phone.owner().shard()));
        send(lake, phone, WEDNESDAY, List.of(event));
        settle(phone);
        String held = "count(*) filter (where position('clinic' in data) > 0) from tail";
        assertEquals("1", select(phone, held));
        execute("alter table support drop constraint holding");

        var selection = new RemovalApi.Selection(phone.owner(), List.of(id), ZoneOffset.UTC);
        lake.ask(RemovalApi.DELETE, new RemovalApi.Delete(selection, OriginalsPolicy.AUTO, false, false));
        assertEquals("0", select(phone, held));
    }
}
