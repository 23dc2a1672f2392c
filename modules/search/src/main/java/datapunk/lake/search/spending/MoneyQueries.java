package datapunk.lake.search.spending;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction.LinkPayment;
import datapunk.lake.search.booking.BookingQueries;
import datapunk.lake.search.payment.PaymentQueries;
import io.vertx.sqlclient.Pool;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the {@link MoneyRecords} of any account, and whether they have changed. Calls block. */
public final class MoneyQueries {
    private static final Set<ObservationKind> KINDS =
            Set.of(ObservationKind.PAYMENT, ObservationKind.BOOKING, ObservationKind.PURCHASE);

    private final Bus bus;
    private final PaymentQueries payments;
    private final BookingQueries bookings;

    /** Reads from this pool, and asks the store for changes. */
    public MoneyQueries(Bus bus, Pool pool) {
        this.bus = bus;
        payments = new PaymentQueries(pool);
        bookings = new BookingQueries(pool);
    }

    /** Returns the head, whose backlog is that of these records after a generation. */
    FeedApi.Head readHead(Owner owner, long generation) {
        return bus.ask(FeedApi.HEAD, new FeedApi.ReadHead(owner, KINDS, FeedApi.Watermark.after(generation)))
                .await();
    }

    MoneyRecords read(Owner owner, RequestScope request) {
        try (RequestScope scope = request.openChild()) {
            return bus.results().run(owner, scope, _ -> {
                List<LinkPayment> edits = payments.listEdits(owner);
                return new MoneyRecords(
                        payments.listBooked(owner),
                        new PaymentEdits(edits, edits.isEmpty() ? Map.of() : payments.readReplacements(owner)),
                        bookings.listBookings(owner),
                        bookings.listOrders(owner));
            });
        }
    }
}
