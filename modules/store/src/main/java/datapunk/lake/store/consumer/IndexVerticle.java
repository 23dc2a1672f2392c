package datapunk.lake.store.consumer;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.store.throttle.SqlThreads;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Function;

/** The index stage of the pipeline: answers {@link StoreWriteApi#UPDATE_INDEX} and publishes what it changed. */
public final class IndexVerticle extends VerticleBase {
    private final Bus bus;
    private final SqlThreads threads;
    private final Indexer indexer;
    private final Function<Change, Future<Void>> publish;

    /** Lets the consumers catch up. */
    public interface Indexer {
        /** Blocks, and returns the last change for readers, if there is one. */
        Optional<Change> update(UpdateIndex update) throws SQLException;
    }

    /**
     * Answers with this indexer.
     *
     * @param publish completes when a change has been published to all subscribers
     */
    public IndexVerticle(Bus bus, SqlThreads threads, Indexer indexer, Function<Change, Future<Void>> publish) {
        this.bus = bus;
        this.threads = threads;
        this.indexer = indexer;
        this.publish = publish;
    }

    @Override
    public Future<?> start() {
        bus.answer(
                StoreWriteApi.UPDATE_INDEX,
                update -> threads.writeInBackground(() -> indexer.update(update))
                        .compose(change -> change.map(publish).orElseGet(Future::succeededFuture))
                        .map(Done.DONE));
        return Future.succeededFuture();
    }
}
