package datapunk.lake.bus.store;

import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What was paid or received.
 *
 * @param amount an exact decimal with a point, negative if the money left the account
 * @param currency an ISO 4217 code, or {@link #NO_CURRENCY}
 */
public record PaymentAmount(String amount, String currency, Status status) {
    /** The currency of a statement that names none. */
    public static final String NO_CURRENCY = "XXX";

    /** Whether the bank has booked a payment. A pending one can still change, so it is never added up. */
    public enum Status {
        BOOKED,
        PENDING
    }

    /** Reads the attributes of a payment, or the same fields of a response. Empty if they have no amount. */
    public static Optional<PaymentAmount> read(Function<String, @Nullable Object> fields) {
        if (!(fields.apply("amount") instanceof String amount)) {
            return Optional.empty();
        }
        return Optional.of(new PaymentAmount(
                amount,
                fields.apply("currency") instanceof String currency ? currency : NO_CURRENCY,
                "pending".equals(fields.apply("status")) ? Status.PENDING : Status.BOOKED));
    }

    /** Formats it for a terminal or an assistant, such as {@code -12.50 EUR (pending)}. */
    public String format() {
        return amount
                + (currency.equals(NO_CURRENCY) ? "" : " " + currency)
                + (status == Status.PENDING ? " (pending)" : "");
    }
}
