package datapunk.lake.formats.csv;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvTimestamp.Order;
import datapunk.lake.formats.time.DateOrderGuess;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which number of a date is the month. It is the order in which the most dates of the table are valid. Of several
 * such orders dotted dates are day-first; otherwise the one wins that keeps consecutive rows closest, and then the custom of
 * the country.
 */
public final class DateOrder {
    private final BooleanSupplier isMonthFirst;
    private final List<Candidate> candidates =
            Stream.of(Order.values()).map(Candidate::new).toList();
    private @Nullable NumericDate first;

    private static final class Candidate {
        private final Order order;
        private long valid;
        private long previous;
        /** Sum of the steps between consecutive times, in milliseconds. */
        private double steps;
        /** Differs between two orders unless they mean the same dates. */
        private long checksum;

        Candidate(Order order) {
            this.order = order;
        }

        void add(long millis) {
            steps += valid++ == 0 ? 0 : (double) Math.abs(millis - previous);
            previous = millis;
            checksum = 31 * checksum + millis;
        }
    }

    /** @param isMonthFirst whether the table comes from a country that writes the month first */
    public DateOrder(BooleanSupplier isMonthFirst) {
        this.isMonthFirst = isMonthFirst;
    }

    /** Counts the date that a parser has just read. The parser's result is undefined afterwards. */
    public void add(CsvTimestamp parser) {
        Optional<NumericDate> date = parser.numericDate();
        if (date.isEmpty()) {
            return;
        }
        first = first == null ? date.get() : first;
        for (Candidate candidate : candidates) {
            boolean possible =
                    candidate.order != Order.YEAR_MONTH_DAY || date.get().yearMayBeFirst();
            if (possible && parser.reorder(candidate.order)) {
                candidate.add(parser.millis());
            }
        }
    }

    /** Whether one order has at least so many more valid dates than any other. */
    public boolean hasLead(long margin) {
        return nearlyBest(margin).size() == 1;
    }

    /** The orders that have fewer valid dates than the best one by less than this. */
    private List<Candidate> nearlyBest(long margin) {
        long most = candidates.stream().mapToLong(c -> c.valid).max().orElse(0);
        return candidates.stream().filter(c -> most - c.valid < margin).toList();
    }

    /** Whether any date so far depends on the order. */
    public boolean matters() {
        return first != null;
    }

    /** The order of the rows so far. */
    public Order best() {
        NumericDate date = first;
        if (date == null) {
            return Order.DAY_MONTH_YEAR;
        }
        List<Candidate> valid = nearlyBest(1);
        if (date.separator() == '.' && valid.stream().anyMatch(c -> c.order == Order.DAY_MONTH_YEAR)) {
            return Order.DAY_MONTH_YEAR;
        }
        double shortest = valid.stream().mapToDouble(c -> c.steps).min().orElse(0);
        List<Order> orders = valid.stream()
                .filter(c -> c.steps <= shortest)
                .map(c -> c.order)
                .toList();
        return orders.size() == 1
                ? orders.getFirst()
                : orders.stream()
                        .min(Comparator.comparingInt(customary(date)::indexOf))
                        .orElseThrow();
    }

    private List<Order> customary(NumericDate date) {
        if (date.separator() == 0) {
            return List.of(Order.YEAR_MONTH_DAY, Order.DAY_MONTH_YEAR, Order.MONTH_DAY_YEAR);
        }
        return date.twelveHourClock() || isMonthFirst.getAsBoolean()
                ? List.of(Order.MONTH_DAY_YEAR, Order.DAY_MONTH_YEAR, Order.YEAR_MONTH_DAY)
                : List.of(Order.DAY_MONTH_YEAR, Order.MONTH_DAY_YEAR, Order.YEAR_MONTH_DAY);
    }

    /** The order that the user asked for, if the dates can have it. */
    public Optional<Order> chosen(ReadOptions options) {
        return options.dateOrder()
                .map(order -> switch (order) {
                    case DMY -> Order.DAY_MONTH_YEAR;
                    case MDY -> Order.MONTH_DAY_YEAR;
                    case YMD -> Order.YEAR_MONTH_DAY;
                })
                .filter(order -> order != Order.YEAR_MONTH_DAY || first == null || first.yearMayBeFirst());
    }

    /** The order to read the table in. Tells the sink if that is a guess, or not what the user asked for. */
    public Order decide(ReadOptions options, Sink sink) {
        Optional<Order> chosen = chosen(options);
        if (options.dateOrder().isPresent() && (chosen.isEmpty() || !matters())) {
            sink.assumed(
                    "--date-order had no effect: the dates " + (matters() ? "end with the year." : "are unambiguous."));
        }
        Order best = best();
        if (chosen.isEmpty()
                && nearlyBest(1).stream().mapToLong(c -> c.checksum).distinct().count() > 1) {
            sink.assumed(DateOrderGuess.sentence(
                    switch (best) {
                        case DAY_MONTH_YEAR -> ReadOptions.DateOrder.DMY;
                        case MONTH_DAY_YEAR -> ReadOptions.DateOrder.MDY;
                        case YEAR_MONTH_DAY -> ReadOptions.DateOrder.YMD;
                    }));
        }
        return chosen.orElse(best);
    }
}
