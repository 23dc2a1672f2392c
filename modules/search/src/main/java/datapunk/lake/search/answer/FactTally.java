package datapunk.lake.search.answer;

import datapunk.lake.bus.search.HistoryAnswer.Evidence;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.subject.Fact;
import datapunk.lake.search.subject.SubjectRules;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The sum or mean of some facts in one measure, and the latest of them. */
final class FactTally {
    private final Measure measure;
    private final Quantity quantity;
    private final boolean countsDays;
    private final Set<LocalDate> days = new HashSet<>(0);
    private final Set<LocalDate> photoDays = new HashSet<>(0);
    private double sum;
    private long records;
    private Optional<Price> money = Optional.empty();
    private Evidence latest = new Evidence(Fact.UNDATED, "", "");

    FactTally(HistoryQuery query, Quantity quantity) {
        measure = quantity.measure();
        this.quantity = quantity;
        countsDays = measure == Measure.DAYS && SubjectRules.isSplitByDay(query);
    }

    static Evidence cite(Fact fact, LocalDate day) {
        return new Evidence(
                day,
                fact.id().map(ItemId::text).orElse(""),
                fact.name(),
                fact.photoDays().contains(day));
    }

    void add(Fact fact) {
        records++;
        if (!fact.photoDays().isEmpty()) {
            photoDays.addAll(fact.photoDays());
        }
        if (!countsDays || days.add(fact.day())) {
            sum += fact.measure(measure);
        }
        if (measure == Measure.AMOUNT) {
            Price paid = fact.findPrice().orElseThrow();
            money = Optional.of(money.map(before -> Prices.add(before, paid)).orElse(paid));
        }
        if (fact.day().isAfter(latest.date())) {
            latest = cite(fact, fact.day());
        }
    }

    double sum() {
        return sum;
    }

    /** Returns the sum, or the mean of amounts that cannot be added. */
    double combine() {
        return quantity.isMean() ? sum / records : sum;
    }

    /** Returns the exact sum of amounts of money, which must all have the same currency. */
    Optional<Price> findPrice() {
        return money;
    }

    /** Returns the sum or mean as an answer shows it. */
    Number state() {
        return money.<Number>map(Prices::state).orElseGet(() -> quantity.round(combine()));
    }

    int countPhotoDays() {
        return photoDays.size();
    }

    long records() {
        return records;
    }

    Optional<Evidence> findLatest() {
        return Optional.of(latest).filter(evidence -> !evidence.date().equals(Fact.UNDATED));
    }
}
