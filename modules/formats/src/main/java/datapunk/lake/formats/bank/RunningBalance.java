package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.Sink;
import java.math.BigDecimal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks a column of balances against the amounts. From one balance to the next, it must change by the amounts of the
 * later rows, or, if the newest row is first, by those of the earlier ones. A row may have no balance.
 */
final class RunningBalance {
    private String account = "";
    private @Nullable BigDecimal balance;
    private BigDecimal previousAmount = BigDecimal.ZERO;
    private BigDecimal between = BigDecimal.ZERO;
    private long steps;
    private long forwards;
    private long backwards;

    void add(WrittenEntry entry, BigDecimal amount, char decimalMark) {
        if (entry.mapping.has(ColumnRole.BALANCE) && !entry.isPending()) {
            add(
                    entry.account + entry.get(ColumnRole.ACCOUNT) + entry.get(ColumnRole.CURRENCY),
                    amount,
                    WrittenAmount.parse(entry.get(ColumnRole.BALANCE)).flatMap(after -> after.read(decimalMark)));
        }
    }

    private void add(String ofAccount, BigDecimal amount, Optional<BigDecimal> after) {
        balance = ofAccount.equals(account) ? balance : null;
        account = ofAccount;
        if (after.isEmpty()) {
            between = between.add(amount);
            return;
        }
        if (balance != null) {
            BigDecimal change = after.get().subtract(balance);
            steps++;
            forwards += change.compareTo(between.add(amount)) == 0 ? 1 : 0;
            backwards += change.negate().compareTo(between.add(previousAmount)) == 0 ? 1 : 0;
        }
        balance = after.get();
        previousAmount = amount;
        between = BigDecimal.ZERO;
    }

    boolean addsUp() {
        return steps > 0 && countWrongSteps() == 0;
    }

    long countWrongSteps() {
        return steps - Math.max(forwards, backwards);
    }

    void report(Sink sink) {
        if (countWrongSteps() > 0) {
            sink.assumed("The balances do not follow from the amounts in " + countWrongSteps() + " of " + (steps + 1)
                    + " rows, so entries may be missing. No entry was left out because of this.");
        }
    }
}
