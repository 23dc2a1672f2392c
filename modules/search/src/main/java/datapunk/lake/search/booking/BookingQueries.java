package datapunk.lake.search.booking;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Reads all bookings and orders of an account, the earliest first. Its calls block, and must run within the result budget. */
public final class BookingQueries {
    private final Queries queries;

    /** Reads from this pool. */
    public BookingQueries(Pool pool) {
        queries = Queries.withinBudget(pool, BookingQueries.class);
    }

    /** Lists the bookings. */
    public List<Booking> listBookings(Owner owner) {
        return list(owner, "booking", Booking::read);
    }

    /** Lists the purchases of all sources. */
    public List<Order> listOrders(Owner owner) {
        return list(owner, "purchase", Order::read);
    }

    private <T> List<T> list(Owner owner, String kind, Function<StoredRecord, T> read) {
        return queries.list("records", row -> read.apply(toRecord(row)), owner.shard(), kind)
                .await();
    }

    private static StoredRecord toRecord(Row row) {
        return new StoredRecord(
                new ItemId(Objects.requireNonNullElse(row.getLong(0), ItemId.NO_TIME), row.getUUID(1)),
                row.getString(2),
                row.getString(3),
                row.getJsonObject(4));
    }
}
