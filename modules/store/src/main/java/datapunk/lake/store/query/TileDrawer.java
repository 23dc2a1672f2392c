package datapunk.lake.store.query;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.query.ways.WaysAnswer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** Draws and stores the route tiles of all time, from the world map down to the streets where the user often was. */
public final class TileDrawer {
    private static final Logger LOG = Logger.getLogger(TileDrawer.class.getName());

    /** The map enlarges the tiles of this zoom. */
    private static final int LAST_ZOOM = 13;

    /** The tiles below one with fewer stays and moves are drawn quickly on request. */
    private static final int MIN_JOURNEYS = 500;

    private static final long POLL_MILLIS = 20_000;

    private final QuestionHandler snapshots;
    private final Writes writes;
    private final Supplier<Future<?>> pause;
    private Future<?> drawing = Future.succeededFuture();

    /** The state of an account's routes for which tiles are drawn. */
    private record Job(Owner owner, UUID id) {}

    /** The pause comes before each tile. */
    public TileDrawer(QuestionHandler snapshots, Writes writes, Supplier<Future<?>> pause) {
        this.snapshots = snapshots;
        this.writes = writes;
        this.pause = pause;
    }

    /** Looks for jobs until the calling verticle is undeployed. A job that fails is taken again later. */
    public void start(Vertx vertx) {
        vertx.setPeriodic(POLL_MILLIS, _ -> drawing = drawing.isComplete() ? drawDue() : drawing);
    }

    /** Does all jobs that are due. */
    public Future<?> drawDue() {
        return writes.runWithoutBarrier(Sql.of(TileDrawer.class, "tile_job_claim"), Tuple.tuple())
                .compose(rows -> {
                    if (rows.size() == 0) {
                        return Future.succeededFuture();
                    }
                    Row row = rows.iterator().next();
                    var job = new Job(new Owner(row.getInteger(0)), row.getUUID(1));
                    return drawFrom(job, 0, 0, 0)
                            .compose(_ -> writes.runWithoutBarrier(
                                    "delete from way_tile_job where shard_key = $1 and id = $2",
                                    Tuple.of(job.owner().shard(), job.id())))
                            .onFailure(error -> LOG.info(() -> "event=route-tiles-delayed code="
                                    + SqlFaults.of(error).fault().code()))
                            .compose(_ -> drawDue().mapEmpty());
                });
    }

    /** Stores a tile and those below it. The result is false if the routes have changed meanwhile. */
    private Future<Boolean> drawFrom(Job job, int z, int x, int y) {
        var question = new Question.Ways(job.owner(), z, x, y, Period.ALWAYS, Optional.empty());
        return pause.get()
                .compose(_ -> snapshots.read(job.owner(), snapshot -> WaysAnswer.draw(snapshot, question)))
                .compose(tile -> {
                    Tuple values = Tuple.of(
                            job.owner().shard(),
                            job.id(),
                            z,
                            x,
                            y,
                            tile.answer().body().buffer(),
                            tile.answer().gzip());
                    Future<Boolean> isCurrent = writes.runWithoutBarrier(Sql.of(TileDrawer.class, "tile_store"), values)
                            .map(rows -> rows.rowCount() > 0);
                    for (int child = 0; child < 4 && z < LAST_ZOOM && tile.journeys() >= MIN_JOURNEYS; child++) {
                        int column = (2 * x) + (child % 2);
                        int row = (2 * y) + (child / 2);
                        isCurrent = isCurrent.compose(
                                goesOn -> goesOn ? drawFrom(job, z + 1, column, row) : Future.succeededFuture(false));
                    }
                    return isCurrent;
                });
    }
}
