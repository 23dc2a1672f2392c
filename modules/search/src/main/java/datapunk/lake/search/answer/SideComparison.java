package datapunk.lake.search.answer;

import static datapunk.lake.search.answer.QueryValidator.require;

import datapunk.lake.bus.search.AnswersApi.Candidate;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.AnswersApi.Unanswered;
import datapunk.lake.bus.search.ComparedSides;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryAnswer.Amount;
import datapunk.lake.bus.search.HistoryAnswer.Gaps;
import datapunk.lake.bus.search.HistoryAnswer.GroupRow;
import datapunk.lake.bus.search.HistoryAnswer.MoneyResult;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.subject.SubjectRules;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers each side of a comparison as a question of its own, and joins the values into one row each. */
final class SideComparison {
    private final AnswerEngine engine;
    private final HistoryQuery query;

    /** The comparison must be complete. */
    SideComparison(AnswerEngine engine, HistoryQuery query) {
        this.engine = engine;
        this.query = query;
    }

    /** Fills in the defaults of each side; fault {@code question-invalid}. */
    static HistoryQuery complete(HistoryQuery given) {
        require(
                given.sides().size() >= 2 && given.sides().size() <= ComparedSides.MAX_SIDES,
                "`compare` needs two to four `sides`.");
        List<HistoryQuery> sides =
                given.sides().stream().map(SideComparison::completeSide).toList();
        require(
                sides.stream().map(SideComparison::findUnit).distinct().count() == 1,
                "The sides have different units. Set a `measure` that they share, such as `duration` or `days`.");
        return join(sides);
    }

    private static HistoryQuery join(List<HistoryQuery> sides) {
        require(Set.copyOf(sides).size() == sides.size(), "The sides of a comparison must differ.");
        return ComparedSides.compare(sides);
    }

    /** The operation {@code total} is the default of a side, and stands for whatever gives the subject one value. */
    private static HistoryQuery completeSide(HistoryQuery side) {
        require(
                Set.of(Operation.TOTAL, Operation.COUNT, Operation.AVERAGE).contains(side.operation()),
                "The operation of a side is `total`, `count` or `average`.");
        HistoryQuery measured = side.with(side.operation(), side.measure().or(() -> chooseMeasure(side)), side.by());
        Operation operation = side.operation();
        if (operation == Operation.TOTAL && side.subject() == Subject.COUNTRIES) {
            operation = Operation.COUNT;
        } else if (operation == Operation.TOTAL && Quantity.of(measured).isMean()) {
            operation = Operation.AVERAGE;
        }
        return QueryValidator.complete(measured.with(operation, measured.measure(), measured.by()));
    }

    /** Moves are compared by distance, money by amount, and the rest by count. A subject without a count has its own default. */
    private static Optional<Measure> chooseMeasure(HistoryQuery side) {
        boolean isOfOneRecord =
                side.operation() == Operation.AVERAGE && side.by().isEmpty();
        if (side.operation() == Operation.COUNT
                || isOfOneRecord
                || side.limits().without()) {
            return Optional.empty();
        }
        List<Measure> measures = SubjectRules.of(side.subject()).measures();
        return Optional.of(
                side.subject() == Subject.MOVES || side.subject().isMoney() || !measures.contains(Measure.COUNT)
                        ? measures.getFirst()
                        : Measure.COUNT);
    }

    private static String findUnit(HistoryQuery side) {
        boolean countsGroups =
                side.operation() == Operation.COUNT && side.by().isPresent() && !SubjectRules.limitsDailyTotal(side);
        Optional<Grouping> interval = side.operation() == Operation.AVERAGE ? side.by() : Optional.empty();
        // An average per week is not comparable to one per month. One per day may be that of daily records.
        return (countsGroups ? Quantity.COUNT : Quantity.of(side)).unit()
                + interval.filter(by -> by != Grouping.DAY)
                        .map(by -> " per " + by)
                        .orElse("");
    }

    /** Returns the rows, or else the reason of the first side that has no answer. */
    Outcome answer(int offset, OptionalInt limit) throws IOException {
        List<HistoryAnswer> answers = new ArrayList<>();
        for (HistoryQuery side : query.sides()) {
            Outcome outcome = engine.answer(side, 0, OptionalInt.empty());
            if (outcome.answer().isEmpty()) {
                return decline(side, outcome.unanswered().orElseThrow());
            }
            answers.add(outcome.answer().get());
        }
        List<HistoryQuery> sides =
                answers.stream().map(HistoryAnswer::interpretation).toList();
        List<GroupRow> rows = listRows(answers, new SideNames(sides));
        int share = AnswerDraft.MAX_EVIDENCE / answers.size();
        AnswerDraft draft = new AnswerDraft(answers.stream()
                        .flatMap(side -> side.evidence().stream().limit(share)))
                .setUnit(answers.getFirst().unit())
                .setRows(rows.stream().skip(offset).limit(limit.orElse(rows.size())), rows.size());
        joinMoney(answers).ifPresent(draft::setMoney);
        HistoryAnswer answer = draft.build(join(sides), joinGaps(answers));
        boolean hasOneAnchor =
                answers.stream().map(HistoryAnswer::anchor).distinct().count() == 1;
        return new Outcome(
                Optional.of(answer.with(
                        answer.interpretation(), answers.getFirst().anchor().filter(_ -> hasOneAnchor))),
                Optional.empty());
    }

    /** Amounts of money have the rows of all sides once for each currency. */
    private static List<GroupRow> listRows(List<HistoryAnswer> sides, SideNames names) {
        List<String> currencies = listCurrencies(sides);
        if (currencies.isEmpty()) {
            return sides.stream()
                    .map(side -> new GroupRow(
                            names.name(side.interpretation()),
                            "",
                            "",
                            "",
                            side.value().orElseThrow(),
                            Optional.empty(),
                            side.gaps().photoDays().isPresent(),
                            Optional.empty()))
                    .toList();
        }
        List<GroupRow> rows = new ArrayList<>();
        for (String currency : currencies) {
            for (HistoryAnswer side : sides) {
                Amount sum = listAmounts(side)
                        .filter(amount -> amount.currency().equals(currency))
                        .findFirst()
                        .orElse(Prices.describe(new Price(BigDecimal.ZERO, currency)));
                rows.add(new GroupRow(
                        names.name(side.interpretation()),
                        "",
                        "",
                        "",
                        new BigDecimal(sum.amount()),
                        Optional.empty(),
                        false,
                        Optional.of(sum)));
            }
        }
        return Collections.unmodifiableList(rows);
    }

    private static Stream<Amount> listAmounts(HistoryAnswer side) {
        return side.money().stream().flatMap(money -> money.amounts().stream());
    }

    private static List<String> listCurrencies(List<HistoryAnswer> sides) {
        return sides.stream()
                .flatMap(SideComparison::listAmounts)
                .map(Amount::currency)
                .distinct()
                .toList();
    }

    private static Optional<MoneyResult> joinMoney(List<HistoryAnswer> sides) {
        List<MoneyResult> all =
                sides.stream().flatMap(side -> side.money().stream()).toList();
        List<String> currencies = listCurrencies(sides);
        // Two places in one period lack the same payments.
        Map<List<Object>, Integer> withoutPlace = new HashMap<>();
        for (HistoryAnswer side : sides) {
            HistoryQuery question = side.interpretation();
            side.money()
                    .map(MoneyResult::withoutPlace)
                    .orElse(OptionalInt.empty())
                    .ifPresent(count -> withoutPlace.merge(
                            List.of(question.from(), question.to(), question.relation()), count, Math::max));
        }
        return all.stream()
                .findAny()
                .map(_ -> new MoneyResult(
                        List.of(),
                        currencies.size() == 1 ? currencies.getFirst() : "",
                        all.stream().flatMap(money -> money.sources().stream()).collect(Collectors.toSet()),
                        withoutPlace.values().stream()
                                .mapToInt(Integer::intValue)
                                .reduce(Integer::sum)));
    }

    /** A candidate is the whole comparison. It settles the name or anchor for every side that has the same. */
    private Outcome decline(HistoryQuery side, Unanswered reason) {
        List<Candidate> candidates = new ArrayList<>();
        for (Candidate candidate : reason.candidates()) {
            List<HistoryQuery> sides = query.sides().stream()
                    .map(one -> one.conditions().equals(side.conditions())
                            ? one.with(candidate.interpretation().conditions())
                            : one)
                    .map(one -> candidate
                            .interpretation()
                            .relation()
                            .filter(_ -> one.relation().equals(side.relation()))
                            .map(one::with)
                            .orElse(one))
                    .toList();
            candidates.add(candidate.with(ComparedSides.compare(sides)));
        }
        return new Outcome(Optional.empty(), Optional.of(new Unanswered(reason.reason(), query, candidates)));
    }

    /** Sides with the same period share their days without data, so those are not added twice. */
    private static Gaps joinGaps(List<HistoryAnswer> sides) {
        int days = sides.stream()
                .collect(Collectors.toMap(
                        side -> List.of(
                                side.interpretation().from(),
                                side.interpretation().to()),
                        side -> side.gaps().days(),
                        Math::max))
                .values()
                .stream()
                .reduce(0, Integer::sum);
        List<Gaps> all = sides.stream().map(HistoryAnswer::gaps).toList();
        return new Gaps(
                        days,
                        all.stream().mapToInt(Gaps::recordsWithoutValue).sum(),
                        all.stream().flatMap(gaps -> gaps.dataFrom().stream()).max(LocalDate::compareTo),
                        all.stream().flatMap(gaps -> gaps.dataTo().stream()).min(LocalDate::compareTo))
                .withPhotoDays(all.stream()
                        .mapToInt(gaps -> gaps.photoDays().orElse(0))
                        .sum());
    }
}
