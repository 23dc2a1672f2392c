package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.search.PaymentApi;
import datapunk.lake.search.payment.PaymentQueries;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/** Answers {@link PaymentApi}. */
final class PaymentVerticle extends VerticleBase {
    private final Bus bus;
    private final PaymentQueries queries;

    PaymentVerticle(Bus bus, PaymentQueries queries) {
        this.bus = bus;
        this.queries = queries;
    }

    @Override
    public Future<?> start() {
        bus.answer(
                PaymentApi.LIST,
                request -> bus.results().submit(request.owner(), RequestScope.current(), _ -> queries.list(request)));
        return Future.succeededFuture();
    }
}
