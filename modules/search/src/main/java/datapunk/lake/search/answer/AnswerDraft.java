package datapunk.lake.search.answer;

import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryAnswer.Evidence;
import datapunk.lake.bus.search.HistoryAnswer.Gaps;
import datapunk.lake.bus.search.HistoryAnswer.Row;
import datapunk.lake.bus.search.HistoryQuery;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Collects the parts of a {@link HistoryAnswer}, of which each operation has only some. */
final class AnswerDraft {
    /** The most records in the evidence. */
    static final int MAX_EVIDENCE = 10;

    private final List<Evidence> evidence;
    private Optional<Number> value = Optional.empty();
    private String unit = "";
    private Optional<LocalDate> date = Optional.empty();
    private String name = "";
    private long ties;
    private Optional<HistoryAnswer.MoneyResult> money = Optional.empty();
    private List<Row> rows = List.of();
    private OptionalInt totalRows = OptionalInt.empty();

    AnswerDraft(Stream<Evidence> records) {
        evidence = records.distinct().limit(MAX_EVIDENCE).toList();
    }

    AnswerDraft setValue(Number amount, String itsUnit) {
        value = Optional.of(amount);
        return setUnit(itsUnit);
    }

    AnswerDraft setUnit(String ofValues) {
        unit = ofValues;
        return this;
    }

    AnswerDraft setDate(LocalDate day) {
        date = Optional.of(day);
        return this;
    }

    AnswerDraft setName(String ofWinner) {
        name = ofWinner;
        return this;
    }

    AnswerDraft setTies(long others) {
        ties = others;
        return this;
    }

    AnswerDraft setMoney(HistoryAnswer.MoneyResult result) {
        money = Optional.of(result);
        return this;
    }

    AnswerDraft setRows(Stream<? extends Row> page, int total) {
        rows = page.map(Row.class::cast).toList();
        totalRows = OptionalInt.of(total);
        return this;
    }

    HistoryAnswer build(HistoryQuery query, Gaps gaps) {
        return new HistoryAnswer(
                query,
                value,
                unit,
                date,
                name,
                omitZero(ties),
                rows,
                totalRows,
                evidence,
                Optional.empty(),
                gaps,
                money);
    }

    private static OptionalInt omitZero(long count) {
        return count == 0 ? OptionalInt.empty() : OptionalInt.of(Math.toIntExact(count));
    }
}
