package datapunk.lake.search.subject;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.search.booking.Price;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A record of any subject, or the part of one that falls on a day.
 *
 * @param day the local day on which it counts, or {@link #UNDATED}
 * @param start UTC milliseconds
 * @param id its ID as a search result
 * @param amounts those that are known. Its count is 1 unless it is given
 * @param labels its groups, other than those of the calendar and of location
 * @param photoDays those of its days on which only photos tell where the user was
 * @param cost of a payment or purchase
 */
public record Fact(
        LocalDate day,
        long start,
        long end,
        Site site,
        String name,
        Optional<ItemId> id,
        Map<Measure, Double> amounts,
        Map<Grouping, List<Label>> labels,
        Set<LocalDate> photoDays,
        Optional<Cost> cost) {

    /** The day of a photo or email without a date. */
    public static final LocalDate UNDATED = LocalDate.MIN;

    /** A fact that owes nothing to photos. */
    public Fact(
            LocalDate day,
            long start,
            long end,
            Site site,
            String name,
            Optional<ItemId> id,
            Map<Measure, Double> amounts,
            Map<Grouping, List<Label>> labels) {
        this(day, start, end, site, name, id, amounts, labels, Set.of(), Optional.empty());
    }

    /** The price of a record, the kind of record that states it, and whether its time of day is known. */
    public record Cost(Optional<Price> price, HistoryAnswer.Source source, boolean hasTime) {}

    /** A group. Labels with the same key are the same group. */
    public record Label(String key, String name, String detail) {
        static List<Label> of(Object name) {
            return List.of(new Label(name.toString(), name.toString(), ""));
        }

        /** Returns the day, week, month, year or weekday of a day. */
        public static Label ofDay(LocalDate day, Grouping by) {
            Object name = switch (by) {
                case WEEK -> day.with(DayOfWeek.MONDAY);
                case MONTH -> YearMonth.from(day);
                case YEAR -> day.getYear();
                case WEEKDAY -> RecordJson.toCode(day.getDayOfWeek());
                default -> day;
            };
            return of(name).getFirst();
        }
    }

    /** Creates a fact without an ID and labels. */
    static Fact of(LocalDate day, Period time, Site site, String name, Map<Measure, Double> amounts) {
        return new Fact(day, time.from(), time.to(), site, name, Optional.empty(), amounts, Map.of());
    }

    /** Whether its day is known. */
    public boolean isDated() {
        return !day.equals(UNDATED);
    }

    /** Returns the same with other amounts. */
    Fact withAmounts(Map<Measure, Double> others) {
        return new Fact(day, start, end, site, name, id, others, labels, photoDays, cost);
    }

    /** Returns the same with other groups. */
    Fact withLabels(Map<Grouping, List<Label>> others) {
        return new Fact(day, start, end, site, name, id, amounts, others, photoDays, cost);
    }

    /** Returns the same with days that are known only from photos. */
    Fact withPhotoDays(Set<LocalDate> days) {
        return new Fact(day, start, end, site, name, id, amounts, labels, days, cost);
    }

    /** Returns the same as a payment or purchase, which is ranked under its name. */
    Fact withCost(Cost paid) {
        Map<Measure, Double> price = paid.price()
                .map(money -> Map.of(Measure.AMOUNT, money.amount().doubleValue()))
                .orElse(Map.of());
        List<Label> title = name.isEmpty() ? List.of() : List.of(new Label(name.toLowerCase(Locale.ROOT), name, ""));
        return new Fact(
                day, start, end, site, name, id, price, Map.of(Grouping.TITLE, title), photoDays, Optional.of(paid));
    }

    /** Returns what was paid for it, if that is known. */
    public Optional<Price> findPrice() {
        return cost.flatMap(Cost::price);
    }

    /** Whether it is a payment or purchase of which only the day is known. */
    boolean lacksTime() {
        return cost.filter(paid -> !paid.hasTime()).isPresent();
    }

    /** Returns an amount, or NaN if it is unknown. */
    public double measure(Measure measure) {
        return amounts.getOrDefault(
                measure, measure == Measure.COUNT || (measure == Measure.DAYS && isDated()) ? 1 : Double.NaN);
    }

    /** Returns the groups that it counts towards. */
    public List<Label> label(Grouping by) {
        if (!isDated() && (by.isInterval() || by == Grouping.WEEKDAY)) {
            return List.of();
        }
        return switch (by) {
            case DAY, WEEK, MONTH, YEAR, WEEKDAY -> List.of(Label.ofDay(day, by));
            case PLACE, TOWN, COUNTRY -> site.label(by);
            case PERSON, ARTIST, TRACK, MODE, SPORT, HOUR, TITLE -> labels.getOrDefault(by, List.of());
        };
    }
}
