package datapunk.lake.search.answer;

import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryAnswer.Amount;
import datapunk.lake.bus.search.HistoryAnswer.GroupRow;
import datapunk.lake.bus.search.HistoryAnswer.MoneyResult;
import datapunk.lake.bus.search.HistoryAnswer.Row;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.subject.Fact;
import datapunk.lake.search.subject.FactScan;
import datapunk.lake.search.subject.SpendingFacts;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies an operation to payments or purchases, once for each currency.
 *
 * <p>Each currency has its own {@link Aggregation}, so that no two are ever added or ranked against each other. With
 * several, the answer has the rows of one after those of the other, beginning with the currency of the most records. A
 * ranking of months by payments in euros and yen thus lists the months by euros, and then again by yen. A total, an
 * average or a largest record has one row for each currency.
 */
final class MoneyAggregation {
    private final HistoryQuery query;
    private final int offset;
    private final int limit;
    private final List<Fact> facts = new ArrayList<>();

    /** The answer in one currency, which is empty if the question is not about amounts. */
    private record Part(String currency, HistoryAnswer answer) {
        Amount describe(Number value) {
            return Prices.describe(new Price(new BigDecimal(value.toString()), currency));
        }
    }

    MoneyAggregation(HistoryQuery query, int offset, OptionalInt limit) {
        this.query = query;
        this.offset = offset;
        this.limit = limit.orElse(
                query.by().equals(Optional.of(Grouping.COUNTRY)) ? AnswersApi.MAX_ROWS : AnswerDraft.MAX_EVIDENCE);
    }

    /** Returns the currency of a fact if the question is about amounts, and otherwise nothing. */
    static String findCurrency(HistoryQuery query, Fact fact) {
        return isAboutAmounts(query) ? fact.findPrice().map(Price::currency).orElse("") : "";
    }

    private static boolean isAboutAmounts(HistoryQuery query) {
        return query.measure().equals(Optional.of(Measure.AMOUNT));
    }

    void add(Fact fact) {
        facts.add(fact);
    }

    /** Returns the answer, unless nothing matches or no price is known. The data never proves that nothing was spent. */
    Optional<HistoryAnswer> finish(FactScan scan) throws IOException {
        List<Fact> counted = selectCounted();
        Map<String, List<Fact>> byCurrency = counted.stream()
                .filter(fact -> !isAboutAmounts(query) || fact.findPrice().isPresent())
                .collect(Collectors.groupingBy(fact -> findCurrency(query, fact), TreeMap::new, Collectors.toList()));
        List<Part> parts = new ArrayList<>();
        for (List<Fact> same : byCurrency.values().stream()
                .sorted(Comparator.comparingInt(some -> -some.size()))
                .toList()) {
            var aggregation = new Aggregation(query, 0, OptionalInt.of(offset + limit));
            same.forEach(aggregation::add);
            aggregation
                    .finish(scan)
                    .ifPresent(answer -> parts.add(new Part(findCurrency(query, same.getFirst()), answer)));
        }
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        List<Fact> used = byCurrency.values().stream().flatMap(List::stream).toList();
        var result = new MoneyResult(
                parts.stream()
                        .filter(part -> !part.currency().isEmpty())
                        .flatMap(part -> part.answer().value().map(part::describe).stream())
                        .toList(),
                parts.size() == 1 ? parts.getFirst().currency() : "",
                used.stream()
                        .flatMap(fact -> fact.cost().stream())
                        .map(Fact.Cost::source)
                        .collect(Collectors.toSet()),
                SpendingFacts.needsPlaces(query) ? OptionalInt.of(scan.countWithoutPlace()) : OptionalInt.empty());
        return Optional.of(join(parts).setMoney(result).build(query, scan.describeGaps(counted.size() - used.size())));
    }

    /** The first, last or next record is the same in all currencies. */
    private List<Fact> selectCounted() {
        if (!isAboutAmounts(query)
                || !Set.of(Operation.FIRST, Operation.LAST, Operation.NEXT).contains(query.operation())) {
            return facts;
        }
        var ends = new Aggregation(query.with(query.operation(), Optional.empty(), query.by()), 0, OptionalInt.empty());
        facts.forEach(ends::add);
        return ends.listWinners();
    }

    private AnswerDraft join(List<Part> parts) {
        HistoryAnswer first = parts.getFirst().answer();
        int share = Math.max(1, AnswerDraft.MAX_EVIDENCE / parts.size());
        var draft = new AnswerDraft(parts.stream()
                        .flatMap(part -> part.answer().evidence().stream().limit(share)))
                .setUnit(first.unit());
        if (parts.size() == 1) {
            draft.setName(first.name()).setTies(first.ties().orElse(0));
            first.date().ifPresent(draft::setDate);
            if (query.subject() == Subject.PURCHASES || !isAboutAmounts(query)) {
                first.value().ifPresent(value -> draft.setValue(value, first.unit()));
            }
        }
        if (parts.size() > 1 || first.totalRows().isPresent()) {
            draft.setRows(
                    parts.stream()
                            .flatMap(MoneyAggregation::listRows)
                            .skip(offset)
                            .limit(limit),
                    parts.stream()
                            .mapToInt(part -> part.answer().totalRows().orElse(1))
                            .sum());
        }
        return draft;
    }

    private static Stream<Row> listRows(Part part) {
        HistoryAnswer answer = part.answer();
        Stream<Row> rows = answer.totalRows().isPresent()
                ? answer.rows().stream()
                : Stream.of(new GroupRow(
                        answer.name().isEmpty()
                                ? answer.date().map(LocalDate::toString).orElse(part.currency())
                                : answer.name(),
                        "",
                        "",
                        "",
                        answer.value().orElseThrow(),
                        answer.date()));
        return rows.map(row -> row instanceof GroupRow group && !part.currency().isEmpty()
                ? new GroupRow(
                        group.name(),
                        group.code(),
                        group.id(),
                        group.detail(),
                        group.value(),
                        group.date(),
                        false,
                        Optional.of(part.describe(group.value())))
                : row);
    }
}
