package datapunk.lake.search.expense;

import datapunk.lake.bus.search.SpendingApi.PaymentPlace;
import datapunk.lake.bus.search.SpendingApi.PossiblePlace;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Locality;
import datapunk.lake.search.payment.BookedPayment;
import datapunk.lake.search.spending.PaymentLinkReader;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.subject.Expense;
import datapunk.lake.search.subject.ExpenseReader;
import datapunk.lake.search.subject.PaymentLocator;
import datapunk.lake.search.subject.Site;
import datapunk.lake.search.subject.TimelineOutline;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the places of single expenses from the caller's timeline. Calls block. */
public record ExpensePlaces(CallerData data) implements PaymentLinkReader.Places {
    @Override
    public Optional<PaymentPlace> find(BookedPayment expense) {
        Optional<LocalDate> day = Optional.of(expense.storedDay());
        return describe(new ExpenseReader(data, day, day).read(expense));
    }

    @Override
    public Stream<PossiblePlace> listPossible(BookedPayment expense, Optional<LocalDate> booked) {
        LocalDate last = expense.storedDay();
        TimelineOutline timeline = ExpenseReader.readTimeline(data, last, last);
        return Stream.concat(
                booked.stream().flatMap(day -> listStays(ExpenseReader.readTimeline(data, day, day), day)),
                IntStream.rangeClosed(0, PaymentLocator.MAX_DELAY_DAYS)
                        .boxed()
                        .flatMap(delay -> listStays(timeline, last.minusDays(delay))));
    }

    @Override
    public boolean isKnown(long time) {
        LocalDate day = LocalDate.ofEpochDay(Math.floorDiv(time, Fix.DAY));
        return !ExpenseReader.readTimeline(data, day, day).locate(time).equals(Site.UNKNOWN);
    }

    static Optional<PaymentPlace> describe(Expense expense) {
        return expense.hasSite() ? Optional.of(describe(expense.site())) : Optional.empty();
    }

    private static Stream<PossiblePlace> listStays(TimelineOutline timeline, LocalDate day) {
        return timeline.listStays(day).stream()
                .map(stay -> new PossiblePlace(
                        describe(stay.site()), day, Instant.ofEpochMilli((stay.start() + stay.end()) / 2)));
    }

    private static PaymentPlace describe(Site site) {
        Locality locality = site.locality();
        return new PaymentPlace(
                site.placeId(), site.name(), locality.town(), locality.country(), locality.countryCode());
    }
}
