package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.Payment.PaymentTime;
import datapunk.lake.formats.bank.WrittenAmount.Sign;
import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTimestamp;
import datapunk.lake.formats.csv.CsvTimestamp.Order;
import datapunk.lake.formats.csv.DateOrder;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides once for a file how it writes dates and amounts, from a first pass over its entries.
 *
 * <p>The decimal mark comes from the amounts that fit only one, and then from the balances. If all look like {@code 1,500},
 * the mark that makes the running balance add up wins. Otherwise they are thousands, and the report says so.
 */
final class Notation {
    private static final List<ColumnRole> AMOUNTS =
            List.of(ColumnRole.AMOUNT, ColumnRole.DEBIT, ColumnRole.CREDIT, ColumnRole.FEE);
    private static final int MIN_ENTRIES_FOR_DOUBT = 3;

    private final ReadOptions options;
    private final DecimalMarks amounts = new DecimalMarks();
    private final DecimalMarks balances = new DecimalMarks();
    private final Map<Character, RunningBalance> runs = Map.of('.', new RunningBalance(), ',', new RunningBalance());
    private final Map<ColumnRole, Long> surplusOfMinus = new EnumMap<>(ColumnRole.class);
    private final Map<Order, LocalDate> lastDays = new EnumMap<>(Order.class);
    private final CsvTimestamp surveyed = new CsvTimestamp(Order.DAY_MONTH_YEAR);
    private final DateOrder dates = new DateOrder(this::isMonthFirst);
    private boolean hasDollars;
    private Order order = Order.DAY_MONTH_YEAR;
    private CsvTimestamp parser = surveyed;
    private char mark = '.';
    private long moneyIn;
    private long moneyOut;

    /** @param isAmerican whether the format comes from the United States, which writes the month first */
    Notation(ReadOptions options, boolean isAmerican) {
        this.options = options;
        this.hasDollars = isAmerican;
    }

    private boolean isMonthFirst() {
        return options.statement().currency().map("USD"::equals).orElse(hasDollars);
    }

    void survey(WrittenEntry entry) {
        for (ColumnRole role : AMOUNTS) {
            WrittenAmount.parse(entry.get(role)).ifPresent(amount -> {
                amounts.add(amount);
                hasDollars |= amount.currency().equals("$");
                if (!amount.isZero()) {
                    surplusOfMinus.merge(role, amount.sign() == Sign.MINUS ? 1L : -1L, Long::sum);
                }
            });
        }
        hasDollars |= entry.get(ColumnRole.CURRENCY).equals("USD") || entry.currency.equals("USD");
        Optional<WrittenAmount> balance = WrittenAmount.parse(entry.get(ColumnRole.BALANCE));
        balance.ifPresent(balances::add);
        if (balance.isPresent() && amounts.findCertain().isEmpty()) {
            runs.forEach((candidate, run) -> addToRun(run, entry, candidate));
        }
        surveyDate(entry);
    }

    private void surveyDate(WrittenEntry entry) {
        boolean isValid = surveyed.parse(WrittenDate.toCell(entry.get(entry.findDateRole())));
        for (Order candidate : Order.values()) {
            if (surveyed.numericDate().isPresent() ? surveyed.reorder(candidate) : isValid) {
                lastDays.merge(candidate, PaymentTime.of(surveyed).day(), (a, b) -> a.isAfter(b) ? a : b);
            }
        }
        dates.add(surveyed);
        // The day of payment may show the order where the booking days do not.
        if (entry.findDateRole() == ColumnRole.BOOKED
                && !entry.get(ColumnRole.PAID).isEmpty()) {
            surveyed.parse(WrittenDate.toCell(entry.get(ColumnRole.PAID)));
            dates.add(surveyed);
        }
    }

    /** Ends the first pass, and reports what is assumed. */
    void decide(Sink sink) {
        // A remembered order is no fault in a file that does not need it.
        order = dates.matters() ? dates.decide(options, sink) : Order.DAY_MONTH_YEAR;
        parser = new CsvTimestamp(order);
        mark = options.statement()
                .decimalMark()
                .or(amounts::findCertain)
                .or(balances::findCertain)
                .or(this::findBalancedMark)
                .orElseGet(() -> assumeMark(sink));
    }

    private Optional<Character> findBalancedMark() {
        List<Character> marks = runs.keySet().stream()
                .filter(candidate -> Objects.requireNonNull(runs.get(candidate)).addsUp())
                .toList();
        return marks.size() == 1 ? Optional.of(marks.getFirst()) : Optional.empty();
    }

    private char assumeMark(Sink sink) {
        Optional<Character> seen = amounts.findAmbiguous();
        seen.ifPresent(found -> sink.assumed(
                "The decimal mark is ambiguous; assumed that 1" + found + "500 is fifteen hundred. Use --decimal-mark "
                        + (found == '.' ? "point" : "comma") + " to change it."));
        return seen.orElse(',') == '.' ? ',' : '.';
    }

    /** Returns the latest day of the file. */
    Optional<LocalDate> findLastDay() {
        return Optional.ofNullable(lastDays.get(order));
    }

    /** Reads a date, with the time of another column if that is one. */
    Optional<PaymentTime> readDate(String date, String time) {
        if (date.isEmpty() || WrittenDate.isLongNumber(date)) {
            return Optional.empty();
        }
        CsvCell day = WrittenDate.toCell(date);
        boolean isValid = (!time.isEmpty() && parser.parse(day, CsvCell.of(time))) || parser.parse(day);
        return isValid ? Optional.of(PaymentTime.of(parser)).filter(PaymentTime::isPlausible) : Optional.empty();
    }

    Optional<BigDecimal> readNumber(String text) {
        return WrittenAmount.parse(text).flatMap(amount -> amount.read(mark));
    }

    /** Returns what an entry adds to its account, unless a part of that is invalid. */
    Optional<BigDecimal> readAmount(WrittenEntry entry) {
        Optional<BigDecimal> amount = readAmount(entry, mark);
        moneyIn += amount.filter(value -> value.signum() > 0).isPresent() ? 1 : 0;
        moneyOut += amount.filter(value -> value.signum() < 0).isPresent() ? 1 : 0;
        return amount;
    }

    private Optional<BigDecimal> readAmount(WrittenEntry entry, char decimalMark) {
        Optional<BigDecimal> sum = Optional.empty();
        for (ColumnRole role : AMOUNTS) {
            if (!entry.getAmount(role).isEmpty()) {
                Optional<BigDecimal> part = readPart(entry, role, decimalMark);
                if (part.isEmpty() || (role == ColumnRole.FEE && sum.isEmpty())) {
                    return Optional.empty();
                }
                sum = Optional.of(sum.orElse(BigDecimal.ZERO).add(part.get()));
            }
        }
        return sum;
    }

    private Optional<BigDecimal> readPart(WrittenEntry entry, ColumnRole role, char decimalMark) {
        return WrittenAmount.parse(entry.get(role)).flatMap(written -> {
            boolean isOut = isMoneyOut(entry, role, written.sign());
            return written.read(decimalMark).map(value -> isOut ? value.abs().negate() : value.abs());
        });
    }

    private boolean isMoneyOut(WrittenEntry entry, ColumnRole role, Sign written) {
        Sign sign = role == ColumnRole.FEE ? written : findSign(entry, role, written);
        if (sign == Sign.DEBIT || sign == Sign.CREDIT || role == ColumnRole.AMOUNT) {
            return sign.isNegative();
        }
        if (role == ColumnRole.DEBIT && !entry.mapping.has(ColumnRole.CREDIT)) {
            return sign == Sign.NONE; // On a card's statement, any sign marks a credit.
        }
        // A bank may write a minus in all cells of one side. Then it is the other sign that marks a reversal.
        boolean isMinusUsual = role != ColumnRole.FEE && surplusOfMinus.getOrDefault(role, 0L) > 0;
        boolean isReversal = (sign == Sign.MINUS) != isMinusUsual;
        return role == ColumnRole.CREDIT ? isReversal : !isReversal;
    }

    /** A column of signs decides. Without one, the type may say "debit" or "credit", if no amount has a minus. */
    private Sign findSign(WrittenEntry entry, ColumnRole role, Sign written) {
        Sign stated = Sign.of(entry.get(ColumnRole.SIGN));
        if (stated != Sign.NONE && (written == Sign.NONE || isSignCertain(entry))) {
            return stated;
        }
        boolean isTypeSign = written == Sign.NONE && role == ColumnRole.AMOUNT && !amounts.hasMinus();
        return isTypeSign ? Sign.of(entry.get(ColumnRole.TYPE)) : written;
    }

    /** A column that only lacks a header may mean something else. */
    private static boolean isSignCertain(WrittenEntry entry) {
        return !entry.mapping.getHeader(ColumnRole.SIGN).isEmpty() || !entry.mapping.hasHeader();
    }

    /** Whether an amount has a minus although its column of signs says "credit". */
    static boolean hasConflictingSigns(WrittenEntry entry) {
        return Sign.of(entry.get(ColumnRole.SIGN)) == Sign.CREDIT
                && isSignCertain(entry)
                && WrittenAmount.parse(entry.get(ColumnRole.AMOUNT))
                        .filter(amount -> amount.sign() == Sign.MINUS && !amount.isZero())
                        .isPresent();
    }

    private void addToRun(RunningBalance run, WrittenEntry entry, char decimalMark) {
        readAmount(entry, decimalMark).ifPresent(amount -> run.add(entry, amount, decimalMark));
    }

    char getDecimalMark() {
        return mark;
    }

    /** Whether so much of what was read came in that the file may list spending as positive. */
    boolean isMostlyMoneyIn() {
        return moneyIn > 2 * moneyOut && (moneyOut == 0 || moneyIn >= MIN_ENTRIES_FOR_DOUBT);
    }
}
