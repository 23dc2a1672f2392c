package datapunk.lake.search.answer;

import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryAnswer.Evidence;
import datapunk.lake.bus.search.HistoryAnswer.GroupRow;
import datapunk.lake.bus.search.HistoryAnswer.RecordRow;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.search.answer.GroupTallies.RankedGroup;
import datapunk.lake.search.subject.Fact;
import datapunk.lake.search.subject.Fact.Label;
import datapunk.lake.search.subject.FactScan;
import datapunk.lake.search.subject.SubjectRules;
import datapunk.lake.search.subject.TimelineOutline;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies an operation to facts that arrive in any order. It keeps only sums and the records that it may return. */
final class Aggregation {
    /** The last row that can be requested. */
    static final int MAX_OFFSET = 50_000;

    private static final int SHOWN = AnswerDraft.MAX_EVIDENCE;
    private static final Comparator<Fact> OLDEST_FIRST = Comparator.comparing(Fact::day)
            .thenComparingLong(Fact::start)
            .thenComparing(Fact::name)
            .thenComparing(fact -> fact.id().map(ItemId::text).orElse(""));

    private final HistoryQuery query;
    private final Quantity quantity;
    private final Measure measure;
    private final int offset;
    private final int limit;
    private final Comparator<Fact> order;
    private final boolean keepsRecords;
    private final Queue<Fact> kept;
    private final FactTally total;
    private final GroupTallies groups;
    private final NavigableMap<LocalDate, Fact> latestDays = new TreeMap<>();
    private @Nullable LocalDate previousDay;
    private int dated;
    private int withoutValue;

    /** The largest or smallest amount so far, as it is shown, and the number of other records that have it. */
    private double extreme = Double.NaN;

    private int ties;

    Aggregation(HistoryQuery query, int offset, OptionalInt limit) {
        this.query = query;
        this.offset = offset;
        boolean isWhole = query.operation() == Operation.AT || query.by().equals(Optional.of(Grouping.COUNTRY));
        this.limit = limit.orElse(isWhole ? AnswersApi.MAX_ROWS : SHOWN);
        quantity = Quantity.of(query);
        measure = quantity.measure();
        total = new FactTally(query, quantity);
        groups = new GroupTallies(query, quantity);
        order = switch (SubjectRules.isAgenda(query) ? Operation.AT : query.operation()) {
            case AT, FIRST, NEXT -> OLDEST_FIRST;
            case LARGEST, LIST ->
                Comparator.<Fact>comparingDouble(fact -> -fact.measure(measure))
                        .thenComparing(query.measure().isPresent() ? OLDEST_FIRST : OLDEST_FIRST.reversed());
            case SMALLEST ->
                Comparator.<Fact>comparingDouble(fact -> fact.measure(measure)).thenComparing(OLDEST_FIRST);
            default -> OLDEST_FIRST.reversed();
        };
        keepsRecords = switch (query.operation()) {
            case COUNT, TOTAL, AVERAGE, RANK, COMPARE -> false;
            case AT, LIST, FIRST, LAST, NEXT -> true;
            case LARGEST, SMALLEST -> query.by().isEmpty();
        };
        kept = new PriorityQueue<>(order.reversed());
    }

    void add(Fact fact) {
        if (isUnmeasured(fact)) {
            withoutValue++;
            return;
        }
        if (keepsRecords && fact.isDated()) {
            keep(fact);
        }
        if (Double.isNaN(fact.measure(measure))) {
            withoutValue++;
            return;
        }
        if (fact.isDated() && seeksExtreme()) {
            countTies(quantity.round(fact.measure(measure)).doubleValue());
        }
        total.add(fact);
        groups.add(fact);
        if (!fact.day().equals(previousDay)) {
            previousDay = fact.day();
            latestDays.putIfAbsent(fact.day(), fact);
            if (latestDays.size() > SHOWN) {
                latestDays.pollFirstEntry();
            }
        }
    }

    /** A move of no length is one whose length is unknown, so it is not the shortest. */
    private boolean isUnmeasured(Fact fact) {
        return query.operation() == Operation.SMALLEST && measure == Measure.DISTANCE && fact.measure(measure) <= 0;
    }

    private boolean seeksExtreme() {
        return query.operation() == Operation.LARGEST || query.operation() == Operation.SMALLEST;
    }

    private void keep(Fact fact) {
        dated++;
        if (kept.size() < Math.max(SHOWN, offset + limit)) {
            kept.add(fact);
        } else if (order.compare(fact, kept.element()) < 0) {
            kept.remove();
            kept.add(fact);
        }
    }

    private void countTies(double amount) {
        boolean wins = query.operation() == Operation.LARGEST ? amount > extreme : amount < extreme;
        if (wins || Double.isNaN(extreme)) {
            extreme = amount;
            ties = 0;
        } else if (amount == extreme) {
            ties++;
        }
    }

    /** Whether there are matching records, but none has the measure. */
    boolean lacksValues() {
        return withoutValue > 0 && total.records() == 0 && query.operation() != Operation.LIST;
    }

    /** Lists the first or last record, or the largest or smallest with those that have the same amount. */
    List<Fact> listWinners() {
        return kept.stream()
                .filter(fact -> !seeksExtreme() || !Double.isNaN(fact.measure(measure)))
                .sorted(order)
                .limit(ties + 1L)
                .toList();
    }

    /** Lists the days with the largest or smallest sum. */
    List<LocalDate> listWinningDays(FactScan scan) throws IOException {
        if (query.operation() == Operation.SMALLEST) {
            groups.selectComparable(scan);
        }
        List<GroupRow> days = groups.rank().stream().map(RankedGroup::row).toList();
        return days.stream()
                .takeWhile(day -> day.value().equals(days.getFirst().value()))
                .map(day -> LocalDate.parse(day.name()))
                .toList();
    }

    /** Returns the answer, unless the operation needs a record and none matches. */
    Optional<HistoryAnswer> finish(FactScan scan) throws IOException {
        boolean isGrouped = query.by().isPresent() && !SubjectRules.limitsDailyTotal(query);
        if (isGrouped && query.operation() == Operation.SMALLEST && total.records() > 0) {
            groups.selectComparable(scan);
        }
        Optional<AnswerDraft> draft = switch (query.operation()) {
            case COUNT, TOTAL -> isGrouped ? Optional.of(countGroups()) : addUp();
            case AVERAGE -> average(scan);
            case RANK -> rank();
            case AT, LIST -> list(scan.timeline());
            case COMPARE -> throw new IllegalStateException("Each side is aggregated by itself.");
            case FIRST, LAST, NEXT, LARGEST, SMALLEST -> isGrouped ? rank() : selectRecord(scan.timeline());
        };
        return draft.map(parts ->
                parts.build(query, scan.describeGaps(withoutValue).withPhotoDays(countPhotoDays(scan.timeline()))));
    }

    /** Of a single record, only its own days count, and of its date only that day. */
    private int countPhotoDays(TimelineOutline timeline) {
        boolean isDate = query.operation() == Operation.FIRST || query.operation() == Operation.LAST;
        if (query.by().isPresent() || !(isDate || seeksExtreme())) {
            return total.countPhotoDays();
        }
        Fact winner = Collections.min(kept, order);
        if (query.measure().isPresent()) {
            return winner.photoDays().size();
        }
        return cite(winner, timeline).isFromPhotos() ? 1 : 0;
    }

    private AnswerDraft countGroups() {
        List<RankedGroup> ranked = groups.rank();
        return citeGroups(ranked).setValue((long) ranked.size(), Quantity.COUNT.unit());
    }

    private Optional<AnswerDraft> addUp() {
        return quantity.isMean() && total.records() == 0 ? Optional.empty() : Optional.of(state(total.state()));
    }

    private Optional<AnswerDraft> average(FactScan scan) {
        double divisor = query.by().map(scan::countIntervals).orElse((double) total.records());
        if (divisor <= 0) {
            return Optional.empty();
        }
        return Optional.of(state(total.findPrice()
                .<Number>map(sum -> Prices.divide(sum, divisor))
                .orElseGet(() -> Quantity.roundToHundredths(total.sum() / divisor))));
    }

    private AnswerDraft state(Number value) {
        Stream<Evidence> evidence = latestDays.reversed().values().stream()
                .filter(Fact::isDated)
                .map(fact -> FactTally.cite(fact, fact.day()));
        return new AnswerDraft(evidence).setValue(value, quantity.unit());
    }

    private Optional<AnswerDraft> selectRecord(TimelineOutline timeline) {
        List<Fact> records = kept.stream().sorted(order).toList();
        if (records.isEmpty()) {
            return Optional.empty();
        }
        Fact winner = records.getFirst();
        AnswerDraft draft = citeRecords(records, timeline)
                .setDate(cite(winner, timeline).date())
                .setName(winner.name())
                .setTies(ties);
        findValue(winner).ifPresent(value -> draft.setValue(value, quantity.unit()));
        return Optional.of(draft);
    }

    /** A rank has rows, and the largest or smallest day has a value. Any other smallest group has both. */
    private Optional<AnswerDraft> rank() {
        List<RankedGroup> ranked = groups.rank();
        if (ranked.isEmpty()) {
            return Optional.empty();
        }
        GroupRow winner = ranked.getFirst().row();
        AnswerDraft draft = citeGroups(ranked)
                .setUnit(quantity.unit())
                .setTies(ranked.stream()
                        .skip(1)
                        .takeWhile(group -> group.row().value().equals(winner.value()))
                        .count());
        if (seeksExtreme()) {
            draft.setValue(winner.value(), quantity.unit());
            if (query.by().equals(Optional.of(Grouping.DAY))) {
                return Optional.of(draft.setDate(winner.date().orElseThrow()));
            }
            draft.setName(winner.name());
        }
        return Optional.of(
                draft.setRows(ranked.stream().skip(offset).limit(limit).map(RankedGroup::row), ranked.size()));
    }

    private Optional<AnswerDraft> list(TimelineOutline timeline) {
        List<Fact> records = kept.stream().sorted(order).toList();
        if (records.isEmpty()) {
            return Optional.empty();
        }
        AnswerDraft draft = citeRecords(records, timeline)
                .setUnit(query.measure().isPresent() ? quantity.unit() : "")
                .setRows(records.stream().skip(offset).limit(limit).map(fact -> describe(fact, timeline)), dated);
        if (query.operation() == Operation.AT) {
            draft.setDate(query.from().orElseThrow());
        }
        return Optional.of(draft);
    }

    private RecordRow describe(Fact fact, TimelineOutline timeline) {
        double metres = fact.measure(Measure.DISTANCE);
        return new RecordRow(
                fact.name(),
                fact.site().locality().town(),
                fact.id().map(ItemId::text).orElse(""),
                findName(fact, Grouping.MODE),
                findName(fact, Grouping.SPORT),
                Instant.ofEpochMilli(fact.start()),
                Instant.ofEpochMilli(fact.end()),
                timeline.findZone(fact.start(), fact.site()).getId(),
                fact.day(),
                Double.isNaN(metres) ? Optional.empty() : Optional.of(Math.round(metres)),
                findValue(fact),
                !fact.photoDays().isEmpty(),
                fact.findPrice().map(Prices::describe));
    }

    /** Returns the amount of a record, if the question has a measure and the record has it too. */
    private Optional<Number> findValue(Fact fact) {
        if (measure == Measure.AMOUNT) {
            return fact.findPrice().map(Prices::state);
        }
        double amount = fact.measure(measure);
        return query.measure().isEmpty() || Double.isNaN(amount)
                ? Optional.empty()
                : Optional.of(quantity.round(amount));
    }

    private static AnswerDraft citeGroups(List<RankedGroup> ranked) {
        return new AnswerDraft(ranked.stream().flatMap(group -> group.evidence().stream()));
    }

    private AnswerDraft citeRecords(List<Fact> records, TimelineOutline timeline) {
        return new AnswerDraft(records.stream().map(fact -> cite(fact, timeline)));
    }

    /** A last visit has the day of its end. */
    private Evidence cite(Fact fact, TimelineOutline timeline) {
        boolean isLastVisit = query.operation() == Operation.LAST
                && Set.of(Subject.VISITS, Subject.DAYS).contains(query.subject());
        return FactTally.cite(fact, isLastVisit ? timeline.findLastDay(fact.start(), fact.end()) : fact.day());
    }

    private static String findName(Fact fact, Grouping by) {
        return fact.label(by).stream().map(Label::name).findFirst().orElse("");
    }
}
