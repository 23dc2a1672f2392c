package datapunk.lake.store.write;

import static datapunk.lake.store.write.TimelineIT.HOME;
import static datapunk.lake.store.write.TimelineIT.MONDAY;
import static datapunk.lake.store.write.TimelineIT.WORK;
import static datapunk.lake.store.write.TimelineIT.commit;
import static datapunk.lake.store.write.TimelineIT.fix;
import static datapunk.lake.store.write.TimelineIT.follow;
import static datapunk.lake.store.write.TimelineIT.life;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Observation;
import datapunk.lake.store.write.TestLake.TestFile;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deriving a timeline in parts, day by day or point by point gives what deriving it at once gives. */
@Tag("integrity")
class TimelineWindowsIT {
    private static final Feed RIDES = Feed.measured("gpx");

    /** A one-way ride of two hours across midnight in each of some weeks, and nothing else. */
    private static TestFile rides(int firstWeek, int endWeek) {
        List<Observation> fixes = new ArrayList<>();
        for (int week = firstWeek; week < endWeek; week++) {
            long start = MONDAY + (7 * week + 1) * Fix.DAY - 3_600_000;
            for (int i = 0; i < 720; i++) {
                fixes.add(fix(RIDES, start + i * 10_000L, HOME - 8000 * i));
            }
        }
        return new TestFile("rides " + firstWeek + " to " + endWeek, fixes);
    }

    private static String own(TestLake lake) {
        return " where shard_key = " + lake.owner.shard();
    }

    private static void deriveEverything(TestLake lake) throws SQLException {
        lake.text("update timeline set due = now() - interval '1 second'" + own(lake) + " returning 1");
        follow(lake);
    }

    @Test
    void ridesWithoutAnyStayAreTheSameInParts() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(rides(0, 12), 1000);
            String whole = life(lake);
            assertEquals("12", lake.text("select count(*) from move" + own(lake)));
            lake.text("update device_day set fixes = 100000" + own(lake) + " returning 1");
            deriveEverything(lake);
            assertEquals(whole, life(lake));
        }
    }

    @Test
    void aNewRideAmongRidesWithoutAnyStayDerivesOnlyItsNeighbours() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(rides(0, 12), 1000);
            String first = " and t_start = (select min(t_start) from move" + own(lake) + ")";
            lake.text("update move set metres = 1" + own(lake) + first + " returning 1");
            commit(lake, rides(12, 13));
            follow(lake);
            assertEquals("13", lake.text("select count(*) from move" + own(lake)));
            assertEquals("1", lake.text("select metres from move" + own(lake) + first));
        }
    }

    /** A point each minute: ten hours at home, twenty minutes on the way, then at work. */
    private static Observation sent(int minute) {
        int step = Math.clamp(minute - 600, 0, 20);
        int lon = HOME + (WORK - HOME) / 20 * step + new Random(minute).nextInt(1000);
        return fix(Feed.live("phone"), MONDAY + 5 * Fix.DAY + minute * 60_000L, lon);
    }

    @Test
    void followingALivePhoneShowsWhatDerivingEverythingShows() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(TimelineIT.days(0, 5), 1000);
            List<Observation> sent = new ArrayList<>();
            for (int last = 590; last < 660; last += 3) {
                while (sent.size() <= last) {
                    sent.add(sent(sent.size()));
                }
                commit(lake, new TestFile("until " + last, List.copyOf(sent)));
                follow(lake);
                String newest = "select (extract(epoch from max(t_end)) * 1000)::bigint from (select t_end from stay"
                        + own(lake) + " union all select t_end from move" + own(lake) + ") e";
                double behind = MONDAY + 5 * Fix.DAY + last * 60_000L - Long.parseLong(lake.text(newest));
                assertEquals(0, behind, 10 * 60_000, "at minute " + last);
            }
            String entries = "select string_agg(concat_ws(' ', date_trunc('minute', t_start),"
                    + " date_trunc('minute', t_end), what), ', ' order by t_start) from ("
                    + "select t_start, t_end, lon / 10000 || '' as what from stay" + own(lake)
                    + " union all select t_start, t_end, mode from move" + own(lake) + ") e";
            String live = lake.text(entries);
            deriveEverything(lake);
            assertEquals(lake.text(entries), live);
        }
    }
}
