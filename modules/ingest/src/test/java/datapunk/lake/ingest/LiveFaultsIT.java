package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.ingest.LiveApi.RereadMessages;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.bus.store.live.JournalApi.Quarantine;
import datapunk.lake.bus.store.live.JournalApi.ReadQuarantine;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Live data with a wrong clock, a full disk, failed compaction and exceeded limits. */
@Tag("integrity")
class LiveFaultsIT extends LiveTestCase {
    @Test
    void aDayWithOverTenMegabytesOfLiveItemsIsReadWhole() throws Exception {
        Device phone = phone();
        String event =
                "{\"_type\":\"transition\",\"event\":\"enter\",\"tst\":%d,\"more\":\"" + "ab ".repeat(2300) + "\"}";
        send(
                lake,
                phone,
                TUESDAY,
                IntStream.range(0, 1500)
                        .mapToObj(i -> event.formatted(MONDAY + i))
                        .toList());
        journals(phone);
        int monday = (int) (MONDAY / 86_400);
        var day = new JsonObject(lake.ask(StoreApi.ANSWER, new Question.Day(phone.owner(), monday))
                .body()
                .buffer());
        assertEquals(1500, day.getJsonArray("features").size());
        assertFalse(day.containsKey("features_next"));
        assertTrue(lake.ask(StoreApi.ANSWER, new Question.Day(phone.owner(), monday + 1))
                        .body()
                        .size()
                > 0);
    }

    @Test
    void aClockThatWasYearsAheadHidesNoSilenceAndMakesNoLatePointNews() throws Exception {
        Device phone = phone();
        send(lake, phone, TUESDAY.plusYears(100), points(1, 2));
        for (int minute : List.of(9, 5)) {
            send(lake, phone, TUESDAY, List.of(point(minute)));
            assertTrue(devices(phone).getFirst().isSilent(System.currentTimeMillis()));
        }
        assertEquals("2", select(phone, "count(time) from event"));
    }

    @Test
    void healthSaysThatMessagesAreRefusedForWantOfRoom() throws Exception {
        Device phone = phone();
        execute("create function no_room() returns trigger language plpgsql as 'begin raise disk_full; end';"
                + "create trigger no_room before insert on tail for each row when (new.shard_key = "
                + phone.owner().shard() + ") execute function no_room()");
        assertThrows(FaultException.class, () -> send(lake, phone, TUESDAY, points(0, 1)));
        assertTimeoutPreemptively(Duration.ofSeconds(RealLake.GUARD_SECONDS), () -> {
            var report = lake.reports.take();
            while (!report.detail().contains("out of disk space")) {
                report = lake.reports.take();
            }
            assertEquals(MonitorApi.Status.DEGRADED, report.status());
        });
    }

    @Test
    void whatAWrongClockRejectedIsTakenInOnceWhenItIsRight() throws Exception {
        Device phone = phone();
        send(behind, phone, TUESDAY, List.of(point(100_000)));
        assertEquals(Map.of("time-in-future", 2L), journals(phone).getFirst().rejects());
        Quarantine shown =
                lake.ask(JournalApi.QUARANTINE, new ReadQuarantine(phone.owner(), phone.id(), TUESDAY, 0, 1));
        assertEquals(2, shown.total());
        assertEquals("time-in-future", shown.rejects().getFirst().reason());
        var again = new RereadMessages(phone.owner(), phone.id());
        assertEquals(0, behind.ask(LiveApi.REREAD, again).messages());
        assertEquals(1, lake.ask(LiveApi.REREAD, again).messages());
        assertEquals(0, lake.ask(LiveApi.REREAD, again).messages());
        assertEquals(new Counts(2, 2, 0, 0, 0), journals(phone).getFirst().counts());
        assertEquals(1, journals(phone).getFirst().messages());
    }

    @Test
    void whatCannotBeFoldedIsHeldWithoutHinderingOthersAndFoldedAfterTheNextStart() throws Exception {
        Device broken = phone();
        Device sound = add(broken.owner(), false);
        execute("alter table stream add constraint planted check (shard_key <> %d or feed <> '%s')"
                .formatted(broken.owner().shard(), broken.feed().name()));
        send(lake, broken, TUESDAY, points(0, 3));
        send(lake, sound, TUESDAY, points(0, 5));
        assertEquals(10, journals(sound).getFirst().counts().stored());
        assertEquals(Counts.ZERO, journals(broken).getFirst().counts());
        execute("alter table stream drop constraint planted");
        try (var next = new RealLake(database)) {
            var changes = new LinkedBlockingQueue<Change>();
            next.bus.subscribe(StoreApi.CHANGED, changes::add);
            while (!select(broken, "count(*) from tail").equals("0")) {
                assertNotNull(changes.poll(RealLake.GUARD_SECONDS, TimeUnit.SECONDS));
            }
        }
        assertEquals(new Counts(6, 6, 0, 0, 0), journals(broken).getFirst().counts());
    }

    @Test
    void aDeviceThatNamesEverNewSendersIsHeldAndItsKnownOnesGoOn() throws Exception {
        Device phone = phone();
        for (int first : List.of(0, 450, 900, 1350, 1800, 0)) {
            List<String> named = IntStream.range(first, first + 450)
                    .mapToObj(n -> point(n).replace("}", ",\"tid\":\"s" + n + "\"}"))
                    .toList();
            send(lake, phone, TUESDAY, List.of(named.toString()));
            journals(phone);
        }
        assertEquals(
                new Counts(4500, 3600, 900, 0, 0), journals(phone).getFirst().counts());
        assertEquals("1", select(phone, "count(held) from tail"));
    }

    @Test
    void aHugeItemIsRejectedAndOnlyTheFirstRejectsOfAMessageQuoteIt() throws Exception {
        Device phone = phone();
        String huge = "{\"_type\":\"status\",\"text\":\"" + "x".repeat(9000) + "\"}";
        send(lake, phone, TUESDAY, List.of("[" + huge + ",7".repeat(1000) + "]"));
        assertEquals(
                Map.of("record-too-large", 1L, "protocol-unknown", 1000L),
                journals(phone).getFirst().rejects());
        Quarantine last =
                lake.ask(JournalApi.QUARANTINE, new ReadQuarantine(phone.owner(), phone.id(), TUESDAY, 999, 2));
        assertEquals(
                List.of("7", ""),
                last.rejects().stream().map(reject -> reject.fragment()).toList());
    }
}
