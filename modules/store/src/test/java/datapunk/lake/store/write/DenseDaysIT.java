package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreApi.Correct;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Observation;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.CrowdedDay;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.write.TestLake.TestFile;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The laws of importing where days are dense, many, before 1970 or at the edges of the map. */
@Tag("integrity")
class DenseDaysIT {
    private static final Feed FEED = Feed.measured("test.dense");

    private static Fix fix(long time, int lon, int lat, int accuracy) {
        var measurements = new Fix.ScaledMeasurements(
                accuracy,
                Fix.ScaledMeasurements.NONE,
                Fix.ScaledMeasurements.NONE,
                Fix.ScaledMeasurements.NONE,
                Fix.ScaledMeasurements.NONE);
        return new Fix(FEED, time, lon, lat, 0, measurements, 0, 0, ActivitySamples.NONE, null, 0, 0);
    }

    /** Fixes of one day before 1970, every {@code step}th of {@code n} evenly spread moments. */
    private static TestFile dense(String name, int from, int step, int n) {
        List<Observation> list = new ArrayList<>();
        for (int i = from; i < n; i += step) {
            list.add(fix(-5 * Fix.DAY + i * (Fix.DAY / n), 134_000_000 + i % 9 * 1000, 525_000_000, 7));
        }
        return new TestFile(name, list);
    }

    private static String parts(TestLake lake) throws SQLException {
        return lake.text("select count(*) from block where shard_key = " + lake.owner.shard());
    }

    @Test
    void splittingADenseDayByHourLeavesNoTraceWhenItShrinks() throws SQLException {
        int n = BlockRows.MAX_UNSPLIT + 4000;
        TestFile even = dense("even", 0, 2, n);
        TestFile odd = dense("odd", 1, 2, n);
        TestFile all = dense("all", 0, 1, n);
        try (var lake = new TestLake();
                var fresh = new TestLake()) {
            lake.load(even, 7001);
            assertEquals("1", parts(lake));
            UUID second = lake.load(odd, 5003);
            assertEquals("24", parts(lake));
            UUID third = lake.load(all, 9000);
            IndexCheck.assertIndexMatches(lake);
            lake.undo(third);
            lake.undo(second);
            assertEquals("1", parts(lake));
            fresh.load(even, 100_000);
            assertEquals(fresh.content(), lake.content());
            lake.load(all, 3001);
            fresh.load(all, 100_000);
            assertEquals(fresh.content(), lake.content());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anHourOfSeveralRowsIsTheSameHoweverItWasWritten(int seed) throws SQLException {
        var random = new Random(seed);
        var first = new TestFile("first", new ArrayList<>(CrowdedDay.fixes(random, "test.dense", 240)));
        List<Observation> more = new ArrayList<>(CrowdedDay.fixes(random, "test.dense", 60));
        more.addAll(first.observations().subList(0, 30));
        var second = new TestFile("second", more);
        try (var lake = new TestLake();
                var fresh = new TestLake()) {
            UUID undone = lake.load(second, 50);
            lake.load(first, 70);
            assertTrue(Integer.parseInt(parts(lake)) > 6);
            IndexCheck.assertIndexMatches(lake);
            lake.undo(undone);
            fresh.load(first, 1000);
            assertEquals(fresh.content(), lake.content());

            var period = new Delete(CrowdedDay.START + 1_000_000, CrowdedDay.START + seed * 4_300_000L);
            lake.writer.correct(new Correct(lake.owner, List.of(period)));
            lake.writer.updateIndex(new UpdateIndex(lake.owner, true));
            IndexCheck.assertIndexMatches(lake);
            try (var deletedBefore = new TestLake()) {
                deletedBefore.writer.correct(new Correct(deletedBefore.owner, List.of(period)));
                deletedBefore.load(first, 1000);
                assertEquals(
                        deletedBefore.content().subList(0, 4), lake.content().subList(0, 4));
            }
        }
    }

    @Test
    void tooManyVersionsOfOnePointAreRefusedWithAReason() throws SQLException {
        String text = "x".repeat(990_000);
        List<Observation> versions = new ArrayList<>();
        for (int i = 0; i < 22; i++) {
            var measurements = fix(0, 0, 0, i).measurements();
            versions.add(new Fix(FEED, 1, 1, 1, 0, measurements, 0, 0, ActivitySamples.NONE, '"' + text + '"', 0, 0));
        }
        try (var lake = new TestLake()) {
            var refused = assertThrows(FaultException.class, () -> lake.load(new TestFile("same", versions), 11));
            assertEquals("day-too-dense", refused.fault().code());
            assertEquals("11", lake.text("select sum(n) from block where shard_key = " + lake.owner.shard()));
        }
    }

    @Test
    void tooManyFilesForADenseDayAreRefusedWithAReason() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(dense("first", 0, 1, 30_000), 30_000);
            lake.text("insert into support (shard_key, stream, day, reading_id, n, first, last)"
                    + " select shard_key, stream, day, gen_random_uuid(), n, 0, 0 from support, generate_series(2, 10000)"
                    + " where shard_key = " + lake.owner.shard() + " returning 1");
            var refused = assertThrows(FaultException.class, () -> lake.load(dense("one more", 1, 1, 7), 7));
            assertEquals("day-too-dense", refused.fault().code());
        }
    }

    @Test
    void aFileThatNamesTooManyDevicesIsRefusedWithAReason() throws SQLException {
        var file = dense("devices", 0, 1, 10);
        try (var lake = new TestLake()) {
            lake.text("insert into device select %d, i, i from generate_series(1, 10000) i returning 1"
                    .formatted(lake.owner.shard()));
            UUID id = lake.open(file);
            lake.append(id, file, 5, 5);
            Append rest = lake.chunk(id, file, 5, 10);
            var named = new Append(
                    lake.owner,
                    id,
                    file.id(),
                    rest.observations(),
                    List.of(),
                    5,
                    10,
                    Map.of(),
                    Map.of(0L, "new"),
                    rest.end());
            assertEquals(
                    "too-many-devices",
                    assertThrows(FaultException.class, () -> lake.writer.append(named))
                            .fault()
                            .code());
        }
    }

    @Test
    void daysInSeveralPortionsAreMergedAndRemovedLikeThoseInOne() throws SQLException {
        var random = new Random(3);
        List<Observation> list = new ArrayList<>();
        for (int i = 0; i < 150_000; i++) {
            long time = random.nextInt(12) * Fix.DAY + random.nextInt((int) Fix.DAY);
            list.add(fix(time, 10_000_000 + random.nextInt(100), 10_000_000, random.nextInt(2)));
        }
        List<Observation> shuffled = new ArrayList<>(list);
        Collections.shuffle(shuffled, random);
        var first = new TestFile("first", list.subList(0, 140_000));
        var second = new TestFile("second", shuffled);
        try (var lake = new TestLake();
                var fresh = new TestLake()) {
            UUID id = lake.load(first, 140_000);
            lake.load(second, 150_000);
            lake.undo(id);
            fresh.load(second, 75_000);
            assertEquals(fresh.content(), lake.content());
        }
    }

    @Test
    void theEdgesOfTheMapAndOfTimeAreCountedLikeEverythingElse() throws SQLException {
        List<Observation> list = new ArrayList<>();
        for (long time : new long[] {-2_208_988_800_000L, -1, 0, Fix.DAY - 1, 4_102_444_800_000L}) {
            for (int lon : new int[] {-1_800_000_000, -1, 0, 1_799_999_999, 1_800_000_000}) {
                for (int lat : new int[] {-900_000_000, -850_511_288, 0, 850_511_288, 900_000_000}) {
                    list.add(fix(time, lon, lat, 1));
                }
            }
        }
        var file = new TestFile("edges", list);
        try (var lake = new TestLake()) {
            UUID id = lake.load(file, 40);
            IndexCheck.assertIndexMatches(lake);
            lake.undo(id);
            lake.content().forEach(line -> assertTrue(line.endsWith(" 0 "), line));
        }
    }

    @Test
    void aVisitOfManyYearsChangesAllOfThem() throws SQLException {
        var changeBuilder = new ChangeBuilder();
        changeBuilder.days(0, 30_000);
        changeBuilder.days(-3, -1);
        var change = changeBuilder.build(new datapunk.lake.model.Owner(1), 1);
        assertTrue(change.touches(datapunk.lake.bus.store.Period.days(29_999, 30_000)));
        assertTrue(change.touches(datapunk.lake.bus.store.Period.days(-2, -1)));
        assertEquals(datapunk.lake.bus.store.Period.days(-3, 30_001), change.extent());
    }
}
