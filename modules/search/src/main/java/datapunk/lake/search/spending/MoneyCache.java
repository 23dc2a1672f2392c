package datapunk.lake.search.spending;

import static datapunk.lake.model.ObservationKind.BOOKING;
import static datapunk.lake.model.ObservationKind.PAYMENT;
import static datapunk.lake.model.ObservationKind.PURCHASE;

import datapunk.lake.search.booking.Booking;
import datapunk.lake.search.booking.Order;
import java.util.List;
import java.util.Set;

/** What is kept of one account's money. Bookings and orders are kept apart, so that reading them reads no payment. */
public record MoneyCache(
        RecordCache<MoneyRecords> all, RecordCache<List<Booking>> bookings, RecordCache<List<Order>> orders) {
    /** An empty cache. */
    public MoneyCache() {
        this(
                new RecordCache<>(Set.of(PAYMENT, BOOKING, PURCHASE), MoneyQueries::read),
                new RecordCache<>(Set.of(BOOKING), MoneyQueries::listBookings),
                new RecordCache<>(Set.of(PURCHASE), MoneyQueries::listOrders));
    }
}
