package datapunk.lake.store.removal.rewrite;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.removal.RewriteApi;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.originals.Places;
import datapunk.lake.store.throttle.SqlThreads;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.sql.SQLException;

/** Answers the calls of {@link RewriteApi}. */
public final class RewriteVerticle extends VerticleBase {
    private final Bus bus;
    private final WriteConnections connections;
    private final SqlThreads threads;
    private final Places places;

    private interface Work<T> {
        T run(RewriteRows rows) throws SQLException;
    }

    /** Works on the files within reach of this process. */
    public RewriteVerticle(Bus bus, WriteConnections connections, SqlThreads threads, Places places) {
        this.bus = bus;
        this.connections = connections;
        this.threads = threads;
        this.places = places;
    }

    @Override
    public Future<?> start() {
        bus.answer(RewriteApi.NEXT, asked -> write(asked.owner(), RewriteRows::next));
        bus.answer(RewriteApi.STAGE, asked -> write(asked.owner(), rows -> rows.stage(asked.files())));
        bus.answer(RewriteApi.FINISH, asked -> write(asked.owner(), rows -> rows.finish(asked.files())));
        bus.answer(
                RewriteApi.SCREEN,
                asked -> threads.write(() -> connections.transaction(
                        c -> new ItemScreen(c, asked.owner().shard()).screen(asked.reading(), asked.items()))));
        return Future.succeededFuture();
    }

    private <T> Future<T> write(Owner owner, Work<T> work) {
        return threads.write(() -> connections.transaction(c -> work.run(new RewriteRows(c, owner.shard(), places))));
    }
}
