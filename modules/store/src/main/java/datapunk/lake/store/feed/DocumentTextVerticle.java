package datapunk.lake.store.feed;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.removal.RemovalVerticle;
import datapunk.lake.store.write.TransactionChange;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.sql.SQLException;
import java.util.Set;

/** Answers {@link FeedApi#STORE_TEXTS}. No record changes, so there is no event and cached days stay valid. */
public final class DocumentTextVerticle extends VerticleBase {
    private final Bus bus;
    private final RemovalVerticle.Writing writing;

    /** Writes through these connections. */
    public DocumentTextVerticle(Bus bus, RemovalVerticle.Writing writing) {
        this.bus = bus;
        this.writing = writing;
    }

    @Override
    public Future<?> start() {
        bus.answer(
                FeedApi.STORE_TEXTS,
                request -> writing.threads()
                        .write(() -> commit(request))
                        .compose(writing.publish())
                        .compose(_ -> bus.ask(
                                StoreWriteApi.UPDATE_INDEX, new StoreWriteApi.UpdateIndex(request.owner(), false))));
        return Future.succeededFuture();
    }

    private Change commit(FeedApi.StoreTexts request) throws SQLException {
        return writing.connections().transaction(connection -> {
            var change = new TransactionChange(connection, request.owner(), writing.hint());
            new Statements(connection, DocumentTextVerticle.class)
                    .execute(
                            "store_texts",
                            request.owner().shard(),
                            change.generation(),
                            request.rows(),
                            request.texts().toArray(String[]::new));
            change.builder().derived(Set.of(ObservationKind.DOCUMENT), Change.TIMELESS, Change.TIMELESS);
            return change.log().orElseThrow();
        });
    }
}
