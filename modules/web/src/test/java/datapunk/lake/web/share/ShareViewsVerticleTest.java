package datapunk.lake.web.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.share.Share;
import datapunk.lake.bus.store.share.ShareApi;
import datapunk.lake.bus.store.share.ShareContent;
import datapunk.lake.bus.store.share.SharedView;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ShareViewsVerticleTest {
    private static final Share LINK = new Share(
            new Owner(1),
            new UUID(0, 1),
            "",
            new ShareContent.Live(Optional.empty(), Instant.EPOCH, List.of()),
            Optional.empty(),
            Instant.EPOCH,
            Instant.MAX,
            Optional.empty());

    /** A view that has the number of its query as the count of withheld stays. */
    private static SharedView viewOf(int query) {
        return new SharedView(
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new SharedView.Withheld(query, 0, 0),
                SharedView.Choices.NONE);
    }

    /** The running query may have read the lake before a zone was added. */
    @Test
    void visitorsWhoArriveDuringAQueryShareTheNextOne(Vertx vertx) {
        Bus bus = Bus.of(vertx);
        var queries = new AtomicInteger();
        bus.answer(ShareApi.VIEW, _ -> Future.succeededFuture(viewOf(queries.incrementAndGet())));
        var views = new ShareViews(bus);

        Promise<List<SharedView>> seen = Promise.promise();
        vertx.runOnContext(_ -> Future.all(
                        views.read(LINK, new RequestScope()),
                        views.read(LINK, new RequestScope()),
                        views.read(LINK, new RequestScope()))
                .map(all -> all.<SharedView>list())
                .onComplete(seen));

        assertEquals(List.of(viewOf(1), viewOf(2), viewOf(2)), seen.future().await());
    }
}
