package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.store.query.entry.WorkoutsAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class TimelinePacksIT {
    private static final int DAYS = 1_500;

    /** Both accounts get the same days, but only the first is packed. Some stays last for months. */
    private static final String CHANGE = """
            create function change(first int, last int, seed int) returns void language sql as $$
                delete from stay where t_start between to_timestamp(first * 86400) and to_timestamp(last * 86400 + 86399);
                delete from move where t_start between to_timestamp(first * 86400) and to_timestamp(last * 86400 + 86399);
                insert into stay (shard_key, t_start, t_end, lon, lat, fixes, stated, corrected)
                select shard, t, t + case when n % 400 = 300 then interval '99d' else '20h' end, -seed, n, 0, '{}', false
                from generate_series(first, last) n, to_timestamp(n * 86400) t, generate_series(1, 2) shard
                where seed % 3 > 0 and n % 400 <= 300;
                insert into move (shard_key, t_start, t_end, mode, metres, fixes, corrected, path)
                select shard, t + '20h 1ms', t + '24h', (array['car', 'plane'])[n % 2 + 1], seed, 0, false,
                    (array[n, -n, 3, 4, 5, seed])[1:n % 4 * 2]
                from generate_series(first, last) n, to_timestamp(n * 86400) t, generate_series(1, 2) shard
                where seed % 3 > 0 and n % 400 < 300;
                select pack_timeline(1, to_timestamp(first * 86400), to_timestamp(last * 86400 + 86399));
            $$""";

    private static KnownLake lake;

    @BeforeAll
    static void open() throws SQLException {
        lake = new KnownLake();
        lake.pool.query(CHANGE).execute().await();
    }

    @AfterAll
    static void close() throws Exception {
        lake.close();
    }

    private static void change(int firstDay, int lastDay, int seed) {
        lake.pool
                .query("select change(%d, %d, %d)".formatted(firstDay, lastDay, seed))
                .execute()
                .await();
    }

    private static <T> T read(int account, Function<LakeSnapshot, T> work) {
        return new QuestionHandler(lake.pool, ResultMemory.withDefaults())
                .read(new Owner(account), work)
                .await();
    }

    private static List<?> listOutlines(LakeSnapshot snapshot, Period period) {
        return List.of(LifeScan.stays(snapshot, period), LifeScan.moves(snapshot, period));
    }

    @Test
    void packsGiveTheSameAsRowsAfterEveryChange() {
        var random = new Random(7);
        change(0, 2 * DAYS, 0);
        for (int seed = 1; seed < 30; seed++) {
            int first = random.nextInt(DAYS);
            change(first, first + random.nextInt(random.nextBoolean() ? 3 : DAYS), seed);
            int from = random.nextInt(DAYS);
            for (Period period : List.of(Period.ALWAYS, Period.days(from, from + random.nextInt(90, 400)))) {
                Function<LakeSnapshot, List<?>> list = snapshot -> listOutlines(snapshot, period);
                assertEquals(read(2, list), read(1, list), "change " + seed);
            }
        }
        change(0, 2 * DAYS, 0);
        assertEquals(
                0,
                lake.pool.query("select from timeline_pack").execute().await().size());
    }

    @Test
    void theWorkoutsOfAnAnswerNeedNoStays() throws SQLException {
        change(0, 20, 1);
        var id = new UUID(0, 1);
        var texts = new Texts("Run", "", List.of(), List.of(), List.of());
        lake.load(
                KnownLake.OWNER,
                "run",
                List.of(new Item(
                        id,
                        id,
                        Feed.measured("tcx"),
                        ObservationKind.WORKOUT,
                        Span.at(10 * Fix.DAY),
                        Optional.empty(),
                        texts,
                        "{}",
                        Optional.empty(),
                        0)));
        for (boolean infersZones : List.of(true, false)) {
            var question = new VitalQuestions.Workouts(
                    KnownLake.OWNER, Period.ALWAYS, 10, Optional.empty(), "UTC", infersZones);
            long stays =
                    read(1, snapshot -> RowsRead.count(snapshot, () -> WorkoutsAnswer.of(snapshot, question), "stay"));
            assertEquals(infersZones, stays > 0);
        }
    }

    @Test
    void aWholeLifeTakesAFewRowsForEachMonth() {
        change(0, 2 * DAYS, 1);
        lake.pool
                .query("vacuum (analyze, index_cleanup on) stay, move, timeline_pack")
                .execute()
                .await();
        Function<LakeSnapshot, Long> count = snapshot ->
                RowsRead.count(snapshot, () -> listOutlines(snapshot, Period.ALWAYS), "stay", "move", "timeline_pack");
        long packed = read(1, count);
        long plain = read(2, count);
        assertTrue(packed < plain / 5, () -> packed + " of " + plain + " rows");
    }
}
