package datapunk.lake.search.booking;

import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.BookingApi;
import datapunk.lake.model.kind.KindGroup;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;

/** Answers {@link BookingApi#LIST}. */
public final class BookingList {
    private BookingList() {}

    /** Selects a page from the bookings that the caller may read. */
    public static BookingApi.Bookings select(List<Booking> bookings, BookingApi.ListBookings request) {
        ZoneId zone = request.asker().zone();
        List<Booking> selected = bookings.stream()
                .filter(booking -> overlaps(booking, request))
                .sorted(Comparator.comparing(
                        booking -> booking.findFirstDay(zone).orElse(LocalDate.MAX)))
                .toList();
        return new BookingApi.Bookings(
                selected.stream()
                        .skip(request.offset())
                        .limit(request.limit())
                        .map(booking -> describe(booking, request.asker()))
                        .toList(),
                selected.size());
    }

    private static boolean overlaps(Booking booking, BookingApi.ListBookings request) {
        ZoneId zone = request.asker().zone();
        return request.from().stream()
                        .allMatch(from -> booking.findLastDay(zone)
                                .filter(last -> !last.isBefore(from))
                                .isPresent())
                && request.to().stream()
                        .allMatch(to -> booking.findFirstDay(zone)
                                .filter(first -> !first.isAfter(to))
                                .isPresent());
    }

    private static BookingApi.ListedBooking describe(Booking booking, Asker asker) {
        return new BookingApi.ListedBooking(
                booking.id(),
                booking.title(),
                booking.type(),
                booking.isCancelled() ? "cancelled" : "confirmed",
                booking.findFirstDay(asker.zone()),
                booking.localStart(),
                booking.localEnd(),
                booking.reference(),
                booking.town(),
                booking.price().map(Price::toAmount),
                booking.email().filter(_ -> asker.allowed().contains(KindGroup.MAIL)));
    }
}
