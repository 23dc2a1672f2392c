package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.store.ItemId;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The call of {@code search} that lists bookings. */
public final class BookingApi {
    /** Returns the bookings that overlap some days, the earliest first. It is empty unless the caller may read bookings. */
    public static final Call<ListBookings, Bookings> LIST = new Call<>("search.bookings.list", Duration.ofSeconds(60));

    private BookingApi() {}

    /** Requests the bookings of some days, with both ends. Those without a day are only in the list of all. */
    public record ListBookings(Asker asker, Optional<LocalDate> from, Optional<LocalDate> to, int offset, int limit)
            implements BusMessage {}

    /** One page, and the number on all pages. */
    public record Bookings(List<ListedBooking> bookings, int total) implements BusMessage {}

    /**
     * A booking in a list.
     *
     * @param date the local day on which it starts
     * @param localStart as written, such as {@code 2027-03-04T20:15}, or only the day
     * @param email the ID of the email that it came from, if the caller may read emails
     */
    public record ListedBooking(
            ItemId id,
            String title,
            String bookingType,
            String status,
            @JsonField(omitEmpty = true) Optional<LocalDate> date,
            @JsonField(omitEmpty = true) String localStart,
            @JsonField(omitEmpty = true) String localEnd,
            @JsonField(omitEmpty = true) String reference,
            @JsonField(omitEmpty = true) String town,
            @JsonField(omitEmpty = true) Optional<SpendingApi.Amount> price,
            @JsonField(omitEmpty = true) Optional<ItemId> email) {}
}
