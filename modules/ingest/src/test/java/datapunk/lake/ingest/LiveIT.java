package datapunk.lake.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.ingest.LiveApi.Receive;
import datapunk.lake.bus.ingest.LiveApi.RereadMessages;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceApi.AddDevice;
import datapunk.lake.bus.store.live.DeviceApi.ChangeDevice;
import datapunk.lake.bus.store.live.DeviceApi.ListDevices;
import datapunk.lake.bus.store.live.DeviceApi.RemoveDevice;
import datapunk.lake.bus.store.live.DeviceStatus;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.bus.store.live.JournalApi.ForgetJournal;
import datapunk.lake.bus.store.live.JournalApi.Journal;
import datapunk.lake.bus.store.live.JournalApi.ListJournals;
import datapunk.lake.bus.store.live.JournalApi.Quarantine;
import datapunk.lake.bus.store.live.JournalApi.ReadQuarantine;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.live.TailApi.FoldTail;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What devices send, through ingest into a real store. Each account stands for a lake of its own. */
class LiveIT {
    private static final long MONDAY = Instant.parse("2024-03-04T00:00:00Z").getEpochSecond();
    private static final LocalDate TUESDAY = LocalDate.of(2024, 3, 5);
    private static final LocalDate WEDNESDAY = TUESDAY.plusDays(1);
    private static final AtomicInteger ACCOUNTS = new AtomicInteger();

    private static TestDatabase database;
    private static RealLake lake;

    /** Another process of the same lake, whose clock is years behind. */
    private static RealLake behind;

    @BeforeAll
    static void start() throws Exception {
        database = TestServers.database();
        lake = new RealLake(database);
        behind = new RealLake(
                database,
                FormatReaders.standard(),
                Clock.fixed(Instant.ofEpochSecond(MONDAY).plus(Duration.ofDays(30)), ZoneOffset.UTC));
    }

    @AfterAll
    static void stop() throws Exception {
        behind.close();
        lake.close();
    }

    private static Device phone() throws Exception {
        return add(new Owner(ACCOUNTS.incrementAndGet()), false);
    }

    private static Device add(Owner owner, boolean forwards) throws Exception {
        var profile = new Device.Profile("Nora’s phone", true, forwards, false, MessageSettings.of(App.OWNTRACKS));
        return lake.ask(
                DeviceApi.ADD,
                new AddDevice(
                        owner, profile, new DeviceApi.Key(UUID.randomUUID().toString(), OptionalLong.empty())));
    }

    /** A position so many minutes after Monday began. */
    private static String point(int minute) {
        return "{\"_type\":\"location\",\"tst\":%d,\"lat\":55.67%05d,\"lon\":12.57,\"acc\":9,\"batt\":80,\"conn\":\"w\"}"
                .formatted(MONDAY + 60L * minute, minute % 100);
    }

    private static List<String> points(int from, int to) {
        return IntStream.range(from, to).mapToObj(LiveIT::point).collect(Collectors.toCollection(ArrayList::new));
    }

    private static Receive message(Device device, LocalDate day, String body, Optional<String> key) {
        long noon = day.atTime(12, 0).atZone(ZoneId.systemDefault()).toInstant().toEpochMilli();
        return new Receive(device, new Message(body.getBytes(UTF_8), "", Map.of(), "", App.OTHER, noon), key);
    }

    private static void send(RealLake to, Device device, LocalDate day, List<String> bodies) throws Exception {
        for (List<String> some :
                bodies.stream().gather(Gatherers.windowFixed(500)).toList()) {
            Future.all(some.stream()
                            .map(body -> to.bus.ask(LiveApi.RECEIVE, message(device, day, body, Optional.empty())))
                            .toList())
                    .await(RealLake.GUARD_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static List<Journal> journals(Device device) throws Exception {
        return lake.ask(JournalApi.LIST, new ListJournals(device.owner(), device.id(), Optional.empty(), 10))
                .journals();
    }

    private static List<DeviceStatus> devices(Device ofAccount) throws Exception {
        lake.ask(TailApi.FOLD, new FoldTail(ofAccount.owner()));
        return lake.ask(DeviceApi.LIST, new ListDevices(ofAccount.owner())).devices();
    }

    private static String select(Device ofAccount, String what) throws Exception {
        return RealLake.queryText(
                database,
                "select " + what + " where shard_key = " + ofAccount.owner().shard());
    }

    private static void settle(Device device) throws Exception {
        lake.ask(TailApi.FOLD, new FoldTail(device.owner()));
        lake.ask(StoreWriteApi.UPDATE_INDEX, new UpdateIndex(device.owner(), true));
    }

    private static List<String> content(Device device) throws Exception {
        settle(device);
        List<String> lines = new ArrayList<>();
        for (String table : List.of(
                "block",
                "series",
                "item",
                "support",
                "cell_month",
                "pyramid",
                "rollup",
                "stay",
                "device",
                "tail",
                "rejected_message")) {
            lines.add(table + " "
                    + select(
                            device,
                            "count(*) || ' ' || coalesce(sum(hashtext((to_jsonb(whole) - 'shard_key')::text)), 0) from "
                                    + table + " whole"));
        }
        return lines;
    }

    @Test
    void anyOrderWithReplaysThroughTwoProcessesGivesTheSameLake() throws Exception {
        Device orderly = phone();
        send(lake, orderly, TUESDAY, points(0, 1600));
        Device wild = phone();
        List<String> bodies = points(0, 1600);
        bodies.addAll(points(700, 900));
        var random = new Random(14);
        Collections.shuffle(bodies, random);
        for (int from = 0, size = 900; from < bodies.size(); from += size, size = Math.max(size / 2, 1)) {
            RealLake process = random.nextBoolean() ? lake : behind;
            send(process, wild, TUESDAY, bodies.subList(from, from + size));
            behind.bus.ask(TailApi.FOLD, new FoldTail(wild.owner()));
            lake.ask(TailApi.FOLD, new FoldTail(wild.owner()));
        }
        assertEquals(content(orderly), content(wild));
        assertEquals("1600", select(wild, "count(*) from fix"));
        assertEquals(
                new Counts(3600, 3200, 400, 0, 0), journals(wild).getFirst().counts());
        assertEquals(1800, journals(wild).getFirst().messages());
    }

    @Test
    void pagesOfADayOfManyPhonesHaveEachPointOnceAndInOrder() throws Exception {
        Device sparse = phone();
        send(lake, sparse, TUESDAY, points(1200, 1500));
        for (int i = 0; i < 8; i++) {
            send(
                    lake,
                    add(sparse.owner(), false),
                    TUESDAY,
                    List.of(points(0, 2000).toString()));
        }
        journals(sparse);
        var period = new Period((MONDAY + 90 * 60) * 1000, (MONDAY + 1990 * 60) * 1000);
        for (Optional<Long> asOf : List.of(Optional.<Long>empty(), Optional.of(System.currentTimeMillis()))) {
            List<JsonArray> rows = new ArrayList<>();
            Optional<String> after = Optional.empty();
            do {
                var question = new Question.Points(
                        sparse.owner(), Optional.empty(), period, Optional.empty(), 13_001, after, asOf);
                JsonObject page =
                        lake.ask(StoreApi.ANSWER, question).body().buffer().toJsonObject();
                page.getJsonArray("rows").forEach(row -> rows.add((JsonArray) row));
                after = Optional.ofNullable(page.getString("next"));
            } while (after.isPresent());
            assertEquals(8 * 1900 + 300, rows.size());
            assertEquals(
                    rows.stream()
                            .distinct()
                            .sorted(Comparator.comparing(row -> row.getLong(0)))
                            .toList(),
                    rows);
            JsonArray last = rows.getLast();
            var ofOne = new Question.Points(
                    sparse.owner(),
                    Optional.empty(),
                    period,
                    Optional.of(last.getString(8)),
                    5000,
                    Optional.empty(),
                    asOf);
            assertEquals(
                    1900,
                    lake.ask(StoreApi.ANSWER, ofOne)
                            .body()
                            .buffer()
                            .toJsonObject()
                            .getJsonArray("rows")
                            .size());
        }
    }

    @Test
    void aDayWithMoreItemsThanAnAnswerCanHoldSaysWhereToAskInstead() throws Exception {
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
        assertEquals(
                "day-too-dense",
                assertThrows(
                                FaultException.class,
                                () -> lake.ask(StoreApi.ANSWER, new Question.Day(phone.owner(), monday)))
                        .fault()
                        .code());
        assertTrue(lake.ask(StoreApi.ANSWER, new Question.Day(phone.owner(), monday + 1))
                        .body()
                        .size()
                > 0);
    }

    @Test
    void aNewPointWritesOnlyItsHour() throws Exception {
        Device phone = phone();
        send(lake, phone, TUESDAY, points(0, 630));
        journals(phone);
        String versions = "string_agg(xmin::text, ' ' order by part) filter (where part <= 10) from block";
        String before = select(phone, versions);
        send(lake, phone, TUESDAY, points(630, 631));
        journals(phone);
        assertEquals(before, select(phone, versions));
        assertEquals("631", select(phone, "count(*) from fix"));
    }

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
                new StoreWriteApi.RemoveKinds(phone.owner(), Optional.empty(), Set.of(ObservationKind.FIX)));
        assertEquals("1", select(phone, "count(*) from item"));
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
    void aBatchAboutManyKnownDaysIsWrittenWithOneStatement() throws Exception {
        Device phone = phone();
        for (int minute : List.of(0, 1)) {
            send(
                    lake,
                    phone,
                    TUESDAY,
                    List.of(IntStream.range(0, 20)
                            .mapToObj(day -> point(day * 1440 + minute))
                            .toList()
                            .toString()));
            journals(phone);
        }
        assertEquals("40 1", select(phone, "sum(n) || ' ' || count(distinct cmin::text) from block"));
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
    void aMessageWithAKnownIdempotencyKeyIsNotCountedAgainInAnyProcess() throws Exception {
        Device phone = phone();
        Receive first = message(phone, TUESDAY, point(1), Optional.of("a"));
        assertFalse(lake.ask(LiveApi.RECEIVE, first).replayed());
        assertTrue(behind.ask(LiveApi.RECEIVE, first).replayed());
        Receive other = message(phone, TUESDAY, point(2), Optional.of("a"));
        assertEquals(
                "idempotency-key-reused",
                assertThrows(FaultException.class, () -> lake.ask(LiveApi.RECEIVE, other))
                        .fault()
                        .code());
        assertEquals(new Counts(2, 2, 0, 0, 0), journals(phone).getFirst().counts());
    }

    @Test
    void anotherQueryWithAKnownIdempotencyKeyIsRefusedRatherThanDropped() throws Exception {
        Device phone = phone();
        Function<String, Receive> at = lat -> new Receive(
                phone,
                new Message(
                        new byte[0], "", Map.of("lat", lat, "lon", "12"), "", App.OTHER, System.currentTimeMillis()),
                Optional.of("a"));
        lake.ask(LiveApi.RECEIVE, at.apply("55"));
        assertEquals(
                "idempotency-key-reused",
                assertThrows(FaultException.class, () -> lake.ask(LiveApi.RECEIVE, at.apply("56")))
                        .fault()
                        .code());
    }

    @Test
    void theDeviceOfSomebodyElseMakesNoDays() throws Exception {
        Device phone = phone();
        send(lake, phone, TUESDAY, points(0, 120));
        for (boolean own : List.of(true, false, true)) {
            lake.ask(
                    DeviceApi.CHANGE,
                    new ChangeDevice(
                            phone.owner(),
                            phone.id(),
                            new Device.Profile(
                                    "Tablet " + own,
                                    own,
                                    false,
                                    false,
                                    phone.profile().settings())));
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
    void deletingATimeAndRemovingAKindReachWhatIsHeld() throws Exception {
        Device phone = phone();
        execute("alter table stream add constraint holding check (shard_key <> %d)"
                .formatted(phone.owner().shard()));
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

        execute("alter table stream drop constraint holding");
        execute("update tail set held = null where shard_key = " + phone.owner().shard());
        assertEquals(new Counts(63, 30, 1, 0, 32), journals(phone).getFirst().counts());
        assertEquals("0", select(phone, "count(*) from fix"));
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

    private static void execute(String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
