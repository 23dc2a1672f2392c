package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi.Correct;
import datapunk.lake.bus.store.StoreApi.Rebuild;
import datapunk.lake.bus.store.StoreApi.TakeBack;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.correction.Correction.CarryDevice;
import datapunk.lake.model.correction.Correction.HideStay;
import datapunk.lake.model.correction.Correction.MoveStay;
import datapunk.lake.model.correction.Correction.NamePlace;
import datapunk.lake.store.consumer.Consumers;
import datapunk.lake.store.timeline.TimelineConsumer;
import datapunk.lake.store.write.TestLake.TestFile;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stays and moves follow what was committed, at once for a few days, and in the end as if worked out from nothing. */
@Tag("integrity")
class TimelineIT {
    private static final Feed FEED = Feed.measured("test.phone");
    static final long MONDAY = 1_557_100_800_000L;
    static final int HOME = 124_921_000;
    static final int WORK = 125_900_000;

    /** Days at home and at work, with a fix every quarter of an hour and every minute on the way. */
    static TestFile days(int first, int end) {
        List<Observation> fixes = new ArrayList<>();
        for (int day = first; day < end; day++) {
            for (int minute = 0; minute < 1440; minute++) {
                boolean out = minute >= 480 && minute < 500;
                boolean back = minute >= 1000 && minute < 1020;
                if (out || back || minute % 15 == 0) {
                    int step = out ? minute - 480 : back ? 1020 - minute : minute > 500 && minute < 1000 ? 20 : 0;
                    int lon = HOME + (WORK - HOME) / 20 * step + new Random(day * 1440L + minute).nextInt(1000);
                    fixes.add(fix(MONDAY + (day * 1440L + minute) * 60_000, lon));
                }
            }
        }
        return new TestFile("days " + first + " to " + end, fixes);
    }

    private static Fix fix(long time, int lon) {
        return fix(FEED, time, lon);
    }

    static Fix fix(Feed feed, long time, int lon) {
        int none = Fix.ScaledMeasurements.NONE;
        var accuracy = new Fix.ScaledMeasurements(20_000, none, none, none, none);
        return new Fix(feed, time, lon, 556_867_000, 0, accuracy, 2, 7, ActivitySamples.NONE, null, 0, time);
    }

    /** Imports a file, but works nothing out. */
    static void commit(TestLake lake, TestFile file) throws SQLException {
        UUID id = lake.open(file);
        lake.append(id, file, 1000, Long.MAX_VALUE);
        lake.writer.close(new CloseImport(lake.owner, id, Ledger.Status.DONE, Optional.empty()));
    }

    /** Works out what changed, as in a life that is too long to be worked out at once. */
    static List<Integer> follow(TestLake lake) throws SQLException {
        List<Integer> days = new ArrayList<>();
        var consumers = new Consumers(
                lake.writeConnections,
                (connection, owner, shown) -> {
                    for (int day : shown.build(owner, 1).days()) {
                        days.add(day - (int) (MONDAY / Fix.DAY));
                    }
                    return Optional.empty();
                },
                List.of(new TimelineConsumer(0)));
        consumers.catchUp(lake.owner, true);
        return days;
    }

    /** Number and hash of the stays, of the moves, and of what the map shows of them. */
    static String life(TestLake lake) throws SQLException {
        return hash(lake, "stay") + ", " + hash(lake, "move") + ", " + hash(lake, "way") + ", "
                + hash(lake, "timeline_pack");
    }

    private static String hash(TestLake lake, String table) throws SQLException {
        return lake.text(
                "select count(*) || ' ' || coalesce(md5(string_agg((to_jsonb(t) - 'shard_key')::text, ' ' order by"
                        + " (to_jsonb(t) - 'shard_key')::text)), '') from " + table + " t where shard_key = "
                        + lake.owner.shard());
    }

    @Test
    void aNewDayAtANewPlaceIsWorkedOutAtOnce() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 40), 1000);
            List<Observation> elsewhere = new ArrayList<>();
            for (int minute = 0; minute < 1440; minute += 15) {
                elsewhere.add(fix(MONDAY + (45 * 1440L + minute) * 60_000, HOME - 90_000_000 + minute));
            }
            commit(lake, new TestFile("a day elsewhere", elsewhere));
            follow(lake);
            assertEquals(
                    "1",
                    lake.text("select count(*) from stay where lon < 100000000 and shard_key = " + lake.owner.shard()));
        }
    }

    @Test
    void aNewPhoneAtHomeAddsOneStayAndLeavesTheGapAndTheHabitsAlone() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 5), 1000);
            String moves = hash(lake, "move");
            List<Observation> sent = new ArrayList<>();
            for (int minute = 0; minute < 60; minute++) {
                sent.add(fix(Feed.live("new"), MONDAY + (9 * 1440L + 600 + minute) * 60_000, HOME + minute));
            }
            commit(lake, new TestFile("an hour at home", sent));
            follow(lake);
            String own = " where shard_key = " + lake.owner.shard();
            assertEquals("60", lake.text("select fixes from stay" + own + " order by t_start desc limit 1"));
            assertEquals(moves, hash(lake, "move"));
            assertEquals("t", lake.text("select due > now() + interval '30 minutes' from timeline" + own));
        }
    }

    @Test
    void whileAPhoneRestsItsStayGrowsAtOnceAndTheSumsOfPlacesEveryQuarterHour() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 5), 1000);
            String own = " where shard_key = " + lake.owner.shard();
            List<String> ends = new ArrayList<>();
            List<Observation> sent = new ArrayList<>();
            for (int last : new int[] {31, 44, 46}) {
                while (sent.size() <= last) {
                    sent.add(fix(Feed.live("new"), MONDAY + (9 * 1440L + 600 + sent.size()) * 60_000, HOME));
                }
                commit(lake, new TestFile("until " + last, List.copyOf(sent)));
                follow(lake);
                ends.add(lake.text("select to_char(max(t_end) at time zone 'UTC', 'MI') from stay" + own) + " "
                        + lake.text("select to_char(max(t_last) at time zone 'UTC', 'MI') from place" + own));
            }
            assertEquals(List.of("31 31", "44 31", "46 46"), ends);
        }
    }

    @Test
    void theLogSaysThatAPointOfARestingPhoneLeftAllPartsAlone() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 10), 1000);
            List<Observation> sent = new ArrayList<>();
            for (int last : new int[] {40, 41}) {
                while (sent.size() <= last) {
                    sent.add(fix(Feed.live("new"), MONDAY + (12 * 1440L + 600 + sent.size()) * 60_000, HOME));
                }
                lake.load(new TestFile("until " + last, List.copyOf(sent)), 1000);
            }
            assertEquals(
                    "t",
                    lake.text("select unchanged @> '{NAMES,ROUTES,TOTALS}' from change where 'stay' = any (kinds)"
                            + " and shard_key = " + lake.owner.shard() + " order by gen desc limit 1"));
        }
    }

    @Test
    void daysThatAreWorkedOutAgainKeepTheWaysThatAreTheSame() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 5), 1000);
            String versions =
                    "select count(*) || ' ' || max(xmin::text) from way where shard_key = " + lake.owner.shard();
            String before = lake.text(versions);
            commit(lake, new TestFile("still at home", List.of(fix(MONDAY + 5 * Fix.DAY - 600_000, HOME))));
            follow(lake);
            assertEquals(before, lake.text(versions));
        }
    }

    @Test
    void newRulesWorkOutEverythingAndSayHowManyDaysChanged() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 10), 1000);
            String before = life(lake);
            String own = " where shard_key = " + lake.owner.shard();
            lake.writeConnections.transaction(c -> {
                try (var s = c.createStatement()) {
                    s.executeUpdate("update consumer set version = version - 1" + own + " and name = 'timeline'");
                    return s.executeUpdate("update move set mode = 'ferry'" + own
                            + " and t_start = (select min(t_start) from move" + own + ")");
                }
            });
            assertTrue(lake.writer.unfinished().unindexed().contains(lake.owner), "it is not left to the next import");
            follow(lake);
            assertFalse(lake.writer.unfinished().unindexed().contains(lake.owner));
            assertEquals(before, life(lake));
            assertEquals("1", lake.text("select changed_days from timeline" + own + " and renewed is not null"));
        }
    }

    @Test
    void whatIsToldOfTheWholeLifeIsAnnouncedThoughAllStaysAreTheSame() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 10), 1000);
            lake.writeConnections.transaction(c -> {
                try (var s = c.createStatement()) {
                    return s.executeUpdate(
                            "update timeline set overview = '{}' where shard_key = " + lake.owner.shard());
                }
            });
            lake.writer.rebuild(new Rebuild(lake.owner));
            assertEquals(List.of(-(int) (MONDAY / Fix.DAY)), follow(lake));
        }
    }

    @Test
    void aCorrectionThatChangesNothingIsAnnouncedToo() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 2), 1000);
            assertTrue(lake.writer
                    .correct(new Correct(lake.owner, List.of(new HideStay(1))))
                    .change()
                    .isPresent());
        }
    }

    @Test
    void aNewDayIsWorkedOutAtOnceAndOnlyThatIsShownAnew() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 40), 1000);
            String before = life(lake);
            commit(lake, days(40, 41));
            assertEquals(List.of(39, 40), follow(lake));
            assertNotEquals(before, life(lake));
            assertEquals("82", lake.text("select count(*) from move where shard_key = " + lake.owner.shard()));
        }
    }

    @Test
    void inTheEndTheLifeIsTheSameWhateverCameFirst() throws SQLException {
        try (var lake = new TestLake();
                var other = new TestLake()) {
            lake.load(days(0, 35), 1000);
            for (int day = 41; day >= 35; day--) {
                commit(lake, days(day, day + 1));
                lake.text("update timeline set due = null where shard_key = " + lake.owner.shard() + " returning 1");
                follow(lake);
            }
            assertEquals("t", lake.text("select due > now() from timeline where shard_key = " + lake.owner.shard()));
            lake.text("with t as (update timeline set due = now() - interval '1 second' where shard_key = "
                    + lake.owner.shard() + " returning 1) select count(*) from t");
            follow(lake);

            commit(other, days(20, 42));
            other.load(days(0, 20), 1000);
            assertEquals(life(other), life(lake));
        }
    }

    @Test
    void aCorrectionThatIsTakenBackLeavesNoTraceInTheEnd() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 40), 1000);
            String before = life(lake);
            UUID id = lake.writer
                    .correct(new Correct(lake.owner, List.of(new HideStay(MONDAY + 20 * Fix.DAY + Fix.DAY / 2))))
                    .ids()
                    .getFirst();
            lake.writer.takeBack(new TakeBack(lake.owner, id));
            String own = " where shard_key = " + lake.owner.shard();
            assertEquals("t", lake.text("select due > now() from timeline" + own));
            lake.text("with t as (update timeline set due = now() - interval '1 second'" + own
                    + " returning 1) select count(*) from t");
            follow(lake);
            assertEquals(before, life(lake));
            assertEquals("t", lake.text("select due is null from timeline" + own));
        }
    }

    @Test
    void aCorrectionShowsAtOnceAndSurvivesEverythingButItsOwnUndo() throws SQLException {
        try (var lake = new TestLake()) {
            UUID id = lake.load(days(0, 10), 1000);
            String before = life(lake);
            long noon = MONDAY + 3 * Fix.DAY + Fix.DAY / 2;
            UUID correction = lake.writer
                    .correct(new Correct(lake.owner, List.of(new MoveStay(noon, 99_000_000, 500_000_000))))
                    .ids()
                    .getFirst();
            String corrected = life(lake);
            assertNotEquals(before, corrected);
            lake.writer.rebuild(new Rebuild(lake.owner));
            lake.writer.updateIndex(new UpdateIndex(lake.owner, true));
            assertEquals(corrected, life(lake));
            lake.undo(id);
            lake.load(days(0, 10), 1000);
            assertEquals(corrected, life(lake));
            lake.writer.takeBack(new TakeBack(lake.owner, correction));
            assertEquals(before, life(lake));
        }
    }

    @Test
    void thePersonSaysWhichDeviceTheyCarried() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 10), 1000);
            String own = "select string_agg(distinct device::text, ' ') from device_day where own and shard_key = "
                    + lake.owner.shard();
            assertEquals("7", lake.text(own));
            List<Observation> other = new ArrayList<>();
            for (Observation o : days(2, 4).observations()) {
                Fix f = (Fix) o;
                other.add(new Fix(
                        FEED, f.time() + 1, f.lon(), f.lat(), 0, f.measurements(), 2, 8, f.samples(), null, 0, 0));
            }
            lake.load(new TestFile("another phone", other), 1000);
            assertEquals("7", lake.text(own));
            long start = MONDAY + 2 * Fix.DAY;
            lake.writer.correct(new Correct(
                    lake.owner, List.of(new CarryDevice(start, start + 2 * Fix.DAY, FEED.name(), "8"))));
            assertEquals("7 8", lake.text(own));
        }
    }

    /** Elsewhere deleted suggestions came back (dawarich#2966). */
    @Test
    void aStayThatWasHiddenDoesNotReturn() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 10), 1000);
            String stays = "select count(*) from stay where shard_key = " + lake.owner.shard();
            String before = lake.text(stays);
            lake.writer.correct(new Correct(lake.owner, List.of(new HideStay(MONDAY + 3 * Fix.DAY + Fix.DAY / 2))));
            assertNotEquals(before, lake.text(stays));
            String hidden = lake.text(stays);
            lake.load(days(3, 4), 1000);
            lake.load(days(0, 10), 500);
            assertEquals(hidden, lake.text(stays));
        }
    }

    @Test
    void aPlaceIsCalledAsThePersonCallsIt() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 10), 1000);
            String name =
                    "select name from place where shard_key = " + lake.owner.shard() + " order by minutes limit 1";
            assertNotEquals("Grandma", lake.text(name));
            lake.writer.correct(new Correct(lake.owner, List.of(new NamePlace(WORK + 2000, 556_867_000, "Grandma"))));
            assertEquals("Grandma", lake.text(name));
        }
    }

    @Test
    void whatIsUndoneLeavesNoStay() throws SQLException {
        try (var lake = new TestLake()) {
            UUID id = lake.load(days(0, 10), 1000);
            assertNotEquals("0 , 0 , 0 , 0 ", life(lake));
            lake.undo(id);
            assertEquals("0 , 0 , 0 , 0 ", life(lake));
        }
    }

    @Test
    void readersLearnThatStaysChanged() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 2), 1000);
            Change last = lake.writer
                    .undo(new Undo(lake.owner, lake.load(days(2, 4), 1000)))
                    .change()
                    .orElseThrow();
            assertEquals(Set.of(ObservationKind.STAY, ObservationKind.MOVE), last.kinds());
        }
    }

    @Test
    void aChangeAmongMoreFixesThanFitIntoMemoryIsWorkedOutWithTheWholeLifeInParts() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(days(0, 2), 1000);
            String own = " where shard_key = " + lake.owner.shard();
            lake.text("update device_day set fixes = 2000000" + own + " returning 1");
            lake.text("update timeline set seconds = -1" + own + " returning 1");
            commit(lake, new TestFile("still at home", List.of(fix(MONDAY + 2 * Fix.DAY - 600_000, HOME))));
            follow(lake);
            assertEquals("t", lake.text("select seconds > 0 from timeline" + own));
        }
    }
}
