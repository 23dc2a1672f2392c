package datapunk.lake.formats.bank;

import datapunk.lake.formats.Sink;
import java.math.BigDecimal;

/** Checks that the entries of each statement lead from its opening balance to its closing balance. */
final class BalanceCheck {
    private long wrong;
    private String example = "";

    /** @param entries the sum of the booked entries */
    void compare(BigDecimal opening, BigDecimal entries, BigDecimal closing, String currency) {
        BigDecimal computed = opening.add(entries);
        if (computed.compareTo(closing) != 0 && wrong++ == 0) {
            example = PaymentWriter.format(computed, currency) + " " + currency + " instead of "
                    + PaymentWriter.format(closing, currency);
        }
    }

    void report(Sink sink) {
        if (wrong > 0) {
            sink.assumed("The balances of " + (wrong == 1 ? "1 statement" : wrong + " statements")
                    + " do not add up: the entries give " + example + ". No entry was left out because of this.");
        }
    }
}
