package datapunk.lake.store.feed;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.removal.RemovalVerticle;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Answers {@link FeedApi#STORE_TEXTS} and {@link FeedApi#STORE_NAME_DATES}. No record changes, so there is no event and
 * cached days stay valid.
 */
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
                request -> write(
                        request.owner(),
                        "store_texts",
                        request.rows(),
                        request.texts().toArray(String[]::new)));
        bus.answer(FeedApi.STORE_NAME_DATES, request -> write(request.owner(), "store_name_dates", request.rows()));
        return Future.succeededFuture();
    }

    private Future<Done> write(Owner owner, String statement, Object... values) {
        return writing.threads()
                .write(() -> commit(owner, statement, values))
                .compose(writing.publish())
                .compose(_ -> bus.ask(StoreWriteApi.UPDATE_INDEX, new StoreWriteApi.UpdateIndex(owner, false)));
    }

    /** The first parameters of the statement are the account and the generation. */
    private Change commit(Owner owner, String statement, Object... values) throws SQLException {
        return writing.connections().transaction(connection -> {
            var change = new TransactionChange(connection, owner, writing.hint());
            Object[] all = Stream.concat(Stream.of(owner.shard(), change.generation()), Stream.of(values))
                    .toArray();
            new Statements(connection, DocumentTextVerticle.class).execute(statement, all);
            change.builder().derived(Set.of(ObservationKind.DOCUMENT), Change.TIMELESS, Change.TIMELESS);
            return change.log().orElseThrow();
        });
    }
}
