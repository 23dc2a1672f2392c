package datapunk.lake.store.geofence;

import static datapunk.lake.store.query.KnownLake.OWNER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.geofence.Geofence;
import datapunk.lake.bus.store.geofence.GeofenceVisits;
import datapunk.lake.bus.store.geofence.GeofenceVisits.Visit;
import datapunk.lake.store.query.KnownLake;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.query.RowsRead;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The visits of a period in ten years of stays and moves, some of them flights, with gaps of two days. */
class VisitHistoryIT {
    private static final long HOUR = 3_600_000;

    /** The geofence covers Strasbourg and Offenburg. The other positions are in its margin and far outside. */
    private static final String TIMELINE = """
            insert into geofence values (1, 'rhine', 'Rhine', st_makeenvelope(7.5, 48, 8, 49, 4326), 0, 7.5, 48, 8, 49);
            create function pick(n int) returns int language sql as 'select (array[77000000, 77000000, 77000000,
                79500000, 79500000, 79500000, 80002000, 90000000])[1 + (hashint4(n) & 7)]';
            create view slot as select n, to_timestamp(n * 43200) as t from generate_series(0, 7299) n where n % 23 > 3;
            insert into stay (shard_key, t_start, t_end, lon, lat, fixes, stated, corrected)
            select 1, t, t + '11h', pick(n), 485500000, 0, '{}', false from slot;
            insert into move (shard_key, t_start, t_end, mode, metres, fixes, corrected, path)
            select 1, t + '11h', t + '12h', case when n % 5 = 0 then 'plane' else 'car' end, 0, 0, false,
                array[pick(n), 485500000, pick(n + 1), 485500000] from slot;
            insert into stay (shard_key, t_start, t_end, lon, lat, fixes, stated, corrected)
            values (1, to_timestamp(7300 * 43200), to_timestamp(7301 * 43200), 77000000, 485500000, 0, '{}', false);
            analyze stay, move
            """;

    private static KnownLake lake;
    private static String areaHash;

    @BeforeAll
    static void fill() throws SQLException {
        lake = new KnownLake();
        lake.pool.query(TIMELINE).execute().await();
        areaHash = new GeofenceRows(lake.pool)
                .read(OWNER, "rhine")
                .await()
                .geofences()
                .getFirst()
                .hashArea();
    }

    @AfterAll
    static void close() throws Exception {
        lake.close();
    }

    private static <T> T read(Function<LakeSnapshot, T> work) {
        return new QuestionHandler(lake.pool, ResultMemory.withDefaults())
                .read(OWNER, work)
                .await();
    }

    private static List<Visit> listVisits(LakeSnapshot snapshot, Period period) {
        var asked = new Question.GeofenceHistory(OWNER, "rhine", areaHash, period, "UTC");
        return GeofenceVisits.decode(VisitHistory.read(snapshot, asked).body(), 0, Integer.MAX_VALUE)
                .page();
    }

    @Test
    void aPeriodHasTheVisitsOfTheWholeHistoryCutAtItsEnds() {
        List<Visit> all = read(snapshot -> listVisits(snapshot, Period.ALWAYS));
        assertEquals(2, all.stream().map(Visit::timeZone).distinct().count());
        assertTrue(all.getFirst().endsTimeline());
        var random = new Random(9);
        for (int i = 0; i < 60; i++) {
            Visit near = all.get(i < 15 ? 0 : i < 20 ? all.size() - 1 : random.nextInt(all.size()));
            long edge = (random.nextBoolean() ? near.start() : near.end()) + random.nextInt(-1, 2) * HOUR;
            long length = random.nextInt(1, 100) * HOUR;
            Period period = random.nextBoolean() ? new Period(edge, edge + length) : new Period(edge - length, edge);
            List<Visit> expected = all.stream()
                    .filter(visit -> visit.start() < period.to()
                            && (visit.end() > period.from() || visit.start() == period.from()))
                    .map(visit -> new Visit(
                            Math.max(visit.start(), period.from()),
                            Math.min(visit.end(), period.to()),
                            visit.timeZone(),
                            visit.endsTimeline() && visit.end() <= period.to()))
                    .toList();
            assertEquals(expected, read(snapshot -> listVisits(snapshot, period)), period::words);
        }
    }

    @Test
    void theRowsThatAreReadFollowThePeriod() {
        long week = countRowsFor(Period.days(2000, 2007));
        long year = countRowsFor(Period.days(2000, 2365));
        assertTrue(week < 150, () -> week + " rows");
        assertTrue(year > 1000 && year < 1500, () -> year + " rows");
    }

    private static long countRowsFor(Period period) {
        return read(snapshot -> RowsRead.count(snapshot, () -> listVisits(snapshot, period), "stay", "move"));
    }

    @Test
    void aQueryForAnEarlierShapeHasNoResultThatCouldBeCached() {
        var asked = new Question.GeofenceHistory(OWNER, "rhine", "earlier", Period.ALWAYS, "UTC");
        var failure = assertThrows(FaultException.class, () -> read(snapshot -> VisitHistory.read(snapshot, asked)));
        assertEquals(Geofence.RESHAPED, failure.fault().code());
    }
}
