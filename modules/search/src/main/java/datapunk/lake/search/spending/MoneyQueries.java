package datapunk.lake.search.spending;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.Reservation;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction.LinkPayment;
import datapunk.lake.search.booking.Booking;
import datapunk.lake.search.booking.BookingQueries;
import datapunk.lake.search.booking.Order;
import datapunk.lake.search.payment.PaymentQueries;
import io.vertx.sqlclient.Pool;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the {@link MoneyRecords} of any account, and whether they have changed. Calls block. */
public final class MoneyQueries {
    /** The fault of an account whose records exceed the memory for results. */
    public static final Fault TOO_MANY = Fault.user(
            Reservation.TOO_LARGE.code(),
            "This account has too many payments to work out its spending. Raise LAKE_HEAP (or -Xmx).");

    private static final Fault TOO_MANY_PURCHASES = Fault.user(
            Reservation.TOO_LARGE.code(),
            "This account has too many bookings or orders to read them at once. Raise LAKE_HEAP (or -Xmx).");

    private final Bus bus;
    private final PaymentQueries payments;
    private final BookingQueries bookings;
    private final EmailQueries emails;

    /** Reads from this pool, and asks the store for changes. */
    public MoneyQueries(Bus bus, Pool pool) {
        this.bus = bus;
        payments = new PaymentQueries(pool);
        bookings = new BookingQueries(pool);
        emails = new EmailQueries(pool);
    }

    /** Returns the head, whose backlog is that of some kinds after a generation. */
    FeedApi.Head readHead(Owner owner, Set<ObservationKind> kinds, long generation) {
        return bus.ask(FeedApi.HEAD, new FeedApi.ReadHead(owner, kinds, FeedApi.Watermark.after(generation)))
                .await();
    }

    MoneyRecords read(Owner owner, RequestScope request) {
        return runWithinBudget(owner, request, () -> {
            Reservation.current().orElseThrow().refuseWith(TOO_MANY);
            List<LinkPayment> edits = payments.listEdits(owner);
            return new MoneyRecords(
                    payments.listBooked(owner),
                    new PaymentEdits(edits, edits.isEmpty() ? Map.of() : payments.readReplacements(owner)),
                    bookings.listBookings(owner),
                    bookings.listOrders(owner));
        });
    }

    List<Booking> listBookings(Owner owner, RequestScope request) {
        return listPurchases(owner, request, bookings::listBookings);
    }

    List<Order> listOrders(Owner owner, RequestScope request) {
        return listPurchases(owner, request, bookings::listOrders);
    }

    private <T> List<T> listPurchases(Owner owner, RequestScope request, Function<Owner, List<T>> query) {
        return runWithinBudget(owner, request, () -> {
            Reservation.current().orElseThrow().refuseWith(TOO_MANY_PURCHASES);
            return query.apply(owner);
        });
    }

    <T> T readEmails(Owner owner, RequestScope request, Function<EmailQueries, T> query) {
        return runWithinBudget(owner, request, () -> query.apply(emails));
    }

    private <T> T runWithinBudget(Owner owner, RequestScope request, Supplier<T> query) {
        try (RequestScope scope = request.openChild()) {
            return bus.results().run(owner, scope, _ -> query.get());
        }
    }
}
