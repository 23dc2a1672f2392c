package datapunk.lake.search.spending;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Fix;
import datapunk.lake.model.correction.Correction.PaymentLink;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.payment.BookedPayment;
import datapunk.lake.search.payment.BookedPayment.Timing;
import datapunk.lake.search.spending.PaymentEdits.Edit;
import datapunk.lake.search.spending.PaymentLocator.Location;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.subject.Site;
import datapunk.lake.search.subject.TimelineOutline;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Gives the expenses of a period their local days and places, for one request. Calls block. */
public final class ExpenseReader {
    private final MoneyRecords money;
    private final ZoneId zone;
    private final TimelineOutline timeline;
    private final PaymentLocator locator;
    private final LocalDate first;
    private final LocalDate last;
    private final boolean hasPlaces;

    /** Reads the payments and the timeline of some days, with both ends. The caller must be allowed to read money. */
    public ExpenseReader(CallerData data, Optional<LocalDate> from, Optional<LocalDate> to) {
        money = data.readMoney();
        zone = data.asker().zone();
        List<BookedPayment> all = money.listPayments();
        first = from.orElseGet(
                        () -> all.isEmpty() ? LocalDate.EPOCH : all.getFirst().storedDay())
                .minusDays(1);
        last = to.orElseGet(
                        () -> all.isEmpty() ? LocalDate.EPOCH : all.getLast().storedDay())
                .plusDays(PaymentLocator.MAX_DELAY_DAYS + 1L);
        hasPlaces =
                data.allows(KindGroup.PLACES) && !money.listBetween(first, last).isEmpty();
        var around = new Period(
                (first.toEpochDay() - PaymentLocator.MAX_DELAY_DAYS - 1) * Fix.DAY, (last.toEpochDay() + 2) * Fix.DAY);
        timeline = new TimelineOutline(
                hasPlaces
                        ? data.read(new Question.Outline(data.asker().owner(), around, false, false))
                        : JsonObject.of(),
                zone);
        locator = new PaymentLocator(timeline);
    }

    /**
     * Lists the expenses whose day or day at their site may be in the period, the earliest first. The caller must still
     * select by the day that it needs.
     */
    public List<Expense> list() {
        return money.listBetween(first, last).stream()
                .filter(money::isExpense)
                .map(this::read)
                .toList();
    }

    /** Describes an expense of the period. */
    Expense read(BookedPayment payment) {
        long stored = payment.id().time();
        LocalDate day =
                payment.timing() == Timing.INSTANT ? timeline.findDay(stored, Site.UNKNOWN) : payment.storedDay();
        long start = switch (payment.timing()) {
            case DAY -> timeline.findStart(day);
            case WALL_CLOCK -> convertWallClock(stored);
            case INSTANT -> stored;
        };
        Location location = (hasPlaces ? locate(payment, day, start) : Optional.<Location>empty())
                .orElse(new Location(Site.UNKNOWN, day));
        return new Expense(payment, day, start, money.computeNet(payment), location.site(), location.day());
    }

    /** The zone of a first guess is corrected once, because the user may have been in another at that time. */
    private long convertWallClock(long stored) {
        LocalDateTime clock = LocalDateTime.ofInstant(Instant.ofEpochMilli(stored), ZoneOffset.UTC);
        long guess = clock.atZone(timeline.findZone(stored, Site.UNKNOWN))
                .toInstant()
                .toEpochMilli();
        return clock.atZone(timeline.findZone(guess, timeline.locate(guess)))
                .toInstant()
                .toEpochMilli();
    }

    private Optional<Location> locate(BookedPayment payment, LocalDate day, long start) {
        Optional<Edit> edit = money.edits.find(PaymentLink.PLACE, payment);
        if (edit.isPresent()) {
            return edit.get().at().stream()
                    .mapToObj(locator::locate)
                    .flatMap(Optional::stream)
                    .findAny();
        }
        if (!PaymentLocator.isInPerson(payment)) {
            return Optional.empty();
        }
        if (isOnline(payment)) {
            return locator.findByName(payment, day); // A hotel that was booked online is often paid at its desk.
        }
        return payment.timing() == Timing.DAY
                ? locator.findByName(payment, day).or(() -> locator.findArea(payment, day))
                : locator.locate(start);
    }

    /** It does not depend on the caller's rights or on the index, so that all callers get the same sums. */
    private boolean isOnline(BookedPayment payment) {
        return MerchantNames.isWebShop(payment.counterparty())
                || money.edits
                        .find(PaymentLink.RECEIPT, payment)
                        .map(edit -> edit.other().flatMap(money.receipts::find).isPresent())
                        .orElseGet(() -> money.receipts.listByAmount(payment).stream()
                                .anyMatch(receipt -> receipt.explains(payment, zone)));
    }
}
