package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.store.query.ways.WaysAnswer;
import io.vertx.core.Future;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class StoredTilesIT {
    private static final Owner OWNER = KnownLake.OWNER;
    private static final int DAYS = 260;
    private static final int ZOOM = 13;

    private static KnownLake lake;
    private static QuestionHandler handler;

    @BeforeAll
    static void load() throws SQLException {
        lake = new KnownLake();
        handler = new QuestionHandler(lake.pool, ResultMemory.withDefaults());
        importDays(0, DAYS, WaysIT.WORK);
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    private static UUID importDays(int from, int to, int destination) throws SQLException {
        List<Fix> fixes = IntStream.range(from, to)
                .boxed()
                .flatMap(day -> WaysIT.day(day, destination).stream())
                .toList();
        UUID id = lake.load(OWNER, "days from " + from, fixes);
        lake.writer.close(new CloseImport(OWNER, id, Ledger.Status.DONE, Optional.empty()));
        lake.updateIndex(OWNER);
        return id;
    }

    private static int run(String sql) {
        return lake.pool.query(sql).execute().await().rowCount();
    }

    private static void drawNow(Supplier<Future<?>> beforeEachTile) {
        run("update way_tile_job set due = now()");
        new TileDrawer(handler, lake.writes, beforeEachTile).drawDue().await();
    }

    private static Question.Ways askHome(Owner owner, int z, Period period) {
        int shift = ZOrder.LEVEL - z;
        return new Question.Ways(
                owner,
                z,
                ZOrder.x(WaysIT.HOME / 1e7) >> shift,
                ZOrder.y(WaysIT.LAT / 1e7) >> shift,
                period,
                Optional.empty());
    }

    /** A period is never stored, even if it has all days. */
    private static void assertTilesAreCurrent() {
        for (int z : new int[] {0, 9, ZOOM}) {
            var drawn = lake.ask(askHome(OWNER, z, Period.days(0, 30_000)));
            var stored = lake.ask(askHome(OWNER, z, Period.ALWAYS));
            assertArrayEquals(drawn.body().copy(), stored.body().copy(), "zoom " + z);
            assertEquals(drawn.gzip(), stored.gzip());
        }
    }

    private static long countRoutesRead() {
        return handler.read(
                        OWNER,
                        snapshot -> RowsRead.count(
                                snapshot, () -> WaysAnswer.of(snapshot, askHome(OWNER, ZOOM, Period.ALWAYS)), "way"))
                .await();
    }

    @Test
    void aStoredTileReadsNoRoutesAndFollowsImportsEditsAndUndo() throws SQLException {
        UUID outing = importDays(DAYS, DAYS + 1, WaysIT.LAKE);
        assertTrue(countRoutesRead() > 0);
        drawNow(Future::succeededFuture);
        assertEquals(0, countRoutesRead());
        assertEquals(0, run("select from way_tile_job"));
        assertEquals(
                0, lake.ask(askHome(new Owner(2), ZOOM, Period.ALWAYS)).body().size());
        assertTilesAreCurrent();

        lake.writer.undo(new Undo(OWNER, outing));
        lake.updateIndex(OWNER);
        assertEquals(0, run("select from way_tile"));
        drawNow(Future::succeededFuture);
        assertTilesAreCurrent();

        long start = WaysIT.day(3, WaysIT.WORK).getFirst().time()
                + Duration.ofHours(8).toMillis();
        lake.writer.correct(new StoreApi.Correct(
                OWNER, List.of(new Correction.SetMode(start + 600_000, "ferry", Optional.empty(), Optional.empty()))));
        assertEquals(0, run("select from way_tile"));
        assertEquals(1, run("select from way_tile_job where due > now() + '15 minutes'"));
    }

    @Test
    void aKeptNetReadsNoTracesAndFollowsImportsAndUndo() throws SQLException {
        Question.Ways question = askHome(OWNER, ZOOM, Period.days(0, 30_000));
        LongSupplier rows = () -> handler.read(
                        OWNER, snapshot -> RowsRead.count(snapshot, () -> WaysAnswer.of(snapshot, question), "way"))
                .await();
        WaysAnswer.dropKeptNets();
        assertTrue(rows.getAsLong() > rows.getAsLong());
        assertEquals(
                0,
                lake.ask(askHome(new Owner(2), ZOOM, question.period())).body().size());

        byte[] before = lake.ask(question).body().copy();
        UUID outing = importDays(DAYS + 6, DAYS + 7, WaysIT.LAKE);
        assertFalse(Arrays.equals(before, lake.ask(question).body().copy()));
        lake.writer.undo(new Undo(OWNER, outing));
        lake.updateIndex(OWNER);
        assertArrayEquals(before, lake.ask(question).body().copy());
    }

    @Test
    void aJobWaitsUntilItIsDueUnlessTheClockWasSetBack() {
        var drawer = new TileDrawer(handler, lake.writes, Future::succeededFuture);
        run("insert into way_tile_job (shard_key, due) values (3, now() + '20 minutes')");
        drawer.drawDue().await();
        assertEquals(1, run("update way_tile_job set due = now() + '1 year' where shard_key = 3"));
        drawer.drawDue().await();
        assertEquals(1, run("delete from way_tile where shard_key = 3"));
    }

    @Test
    void aChangeWhileTilesAreDrawnEndsTheJobAndLeavesNoneOfThem() throws SQLException {
        importDays(DAYS + 2, DAYS + 3, WaysIT.WORK);
        var tiles = new AtomicInteger();
        drawNow(() -> tiles.incrementAndGet() == 3
                ? lake.vertx.executeBlocking(() -> importDays(DAYS + 3, DAYS + 4, WaysIT.LAKE))
                : Future.succeededFuture());
        assertEquals(3, tiles.get());
        assertEquals(0, run("select from way_tile"));
        assertEquals(1, run("select from way_tile_job"));
    }
}
