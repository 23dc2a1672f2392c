package datapunk.lake.search.subject;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Fix;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.payment.BookedPayment;
import datapunk.lake.search.payment.BookedPayment.Timing;
import datapunk.lake.search.spending.MoneyRecords;
import datapunk.lake.search.subject.PaymentLocator.Location;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the expenses of a period their local days and places, for one request. Calls block. */
public final class ExpenseReader {
    private final TimelineOutline timeline;
    private final MoneyRecords money;
    private final ZoneId zone;
    private final PaymentLocator locator;
    private final List<BookedPayment> payments;

    /** Reads the payments and the timeline of some days, with both ends. The caller must be allowed to read money. */
    public ExpenseReader(CallerData data, Optional<LocalDate> from, Optional<LocalDate> to) {
        money = data.readMoney();
        zone = data.asker().zone();
        LocalDate first = from.map(day -> day.minusDays(1)).orElse(LocalDate.MIN);
        LocalDate last =
                to.map(day -> day.plusDays(PaymentLocator.MAX_DELAY_DAYS + 1L)).orElse(LocalDate.MAX);
        payments = money.listPayments().stream()
                .filter(payment -> listDays(payment).anyMatch(day -> !day.isBefore(first) && !day.isAfter(last)))
                .toList();
        NavigableSet<LocalDate> days =
                payments.stream().flatMap(this::listDays).collect(Collectors.toCollection(TreeSet::new));
        timeline = days.isEmpty()
                ? new TimelineOutline(JsonObject.of(), zone)
                : readTimeline(data, days.first(), days.last());
        locator = new PaymentLocator(timeline);
    }

    /** Reads the timeline that the payments of some days need. It is empty if the caller may not read places. */
    public static TimelineOutline readTimeline(CallerData data, LocalDate first, LocalDate last) {
        var around = new Period(
                Math.max(ItemId.FIRST_TIME, (first.toEpochDay() - PaymentLocator.MAX_DELAY_DAYS - 2) * Fix.DAY),
                Math.min(ItemId.LAST_TIME, (last.toEpochDay() + 3) * Fix.DAY));
        return new TimelineOutline(
                data.allows(KindGroup.PLACES)
                        ? data.read(new Question.Outline(data.asker().owner(), around, false, false))
                        : JsonObject.of(),
                data.asker().zone());
    }

    /**
     * Lists the expenses whose day or day at their site may be in the period, the earliest first. The caller must still
     * select by the day that it needs.
     */
    public List<Expense> list() {
        return payments.stream().filter(money::isExpense).map(this::read).toList();
    }

    /** Lists the day of a payment, and that of the place which the user has given to it. */
    private Stream<LocalDate> listDays(BookedPayment payment) {
        OptionalLong at = money.findPlaceEdit(payment).orElse(OptionalLong.empty());
        return at.isEmpty()
                ? Stream.of(payment.storedDay())
                : Stream.of(payment.storedDay(), LocalDate.ofEpochDay(Math.floorDiv(at.getAsLong(), Fix.DAY)));
    }

    /** Describes an expense of the period. */
    public Expense read(BookedPayment payment) {
        long stored = payment.id().time();
        LocalDate day =
                payment.timing() == Timing.INSTANT ? timeline.findDay(stored, Site.UNKNOWN) : payment.storedDay();
        long start = switch (payment.timing()) {
            case DAY -> timeline.findStart(day);
            case WALL_CLOCK -> convertWallClock(stored);
            case INSTANT -> stored;
        };
        Location location = locate(payment, day, start).orElse(new Location(Site.UNKNOWN, day));
        return new Expense(payment, day, start, money.computeNet(payment), location.site(), location.day());
    }

    /** A day of travel has several zones. The one applies in which the user was at a stay when its clocks showed this time. */
    private long convertWallClock(long stored) {
        LocalDateTime clock = LocalDateTime.ofInstant(Instant.ofEpochMilli(stored), ZoneOffset.UTC);
        for (TimelineOutline.Stay stay : timeline.listStays(clock.toLocalDate())) {
            long time = clock.atZone(timeline.findZone(stay.start(), stay.site()))
                    .toInstant()
                    .toEpochMilli();
            if (time >= stay.start() && time <= stay.end()) {
                return time;
            }
        }
        return clock.atZone(timeline.findZone(stored, Site.UNKNOWN)).toInstant().toEpochMilli();
    }

    private Optional<Location> locate(BookedPayment payment, LocalDate day, long start) {
        Optional<OptionalLong> edit = money.findPlaceEdit(payment);
        if (edit.isPresent()) {
            return edit.get().isEmpty()
                    ? Optional.empty()
                    : locator.locate(edit.get().getAsLong());
        }
        if (!PaymentLocator.isInPerson(payment)) {
            return Optional.empty();
        }
        if (money.isOnline(payment, zone)) {
            return locator.findByName(payment, day); // A hotel that was booked online is often paid at its desk.
        }
        return payment.timing() == Timing.DAY
                ? locator.findByName(payment, day).or(() -> locator.findArea(payment, day))
                : locator.locate(start);
    }
}
