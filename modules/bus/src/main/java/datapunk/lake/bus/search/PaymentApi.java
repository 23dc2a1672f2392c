package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PaymentAmount;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The call of {@code search} that lists and adds up payments. Amounts are exact decimals, and are never converted. */
public final class PaymentApi {
    /** Returns one page, the latest booking day first; fault {@code cursor-unknown}. The rights must have been checked. */
    public static final Call<ListPayments, PaymentList> LIST =
            new Call<>("search.payments.list", Duration.ofSeconds(60));

    private PaymentApi() {}

    /**
     * Selects payments.
     *
     * @param words each must be in the counterparty or purpose, or be the amount
     * @param from the first booking day
     * @param to the day after the last one
     */
    public record Filter(
            List<String> words,
            Optional<LocalDate> from,
            Optional<LocalDate> to,
            Optional<String> account,
            Optional<String> currency) {}

    /** Requests a page. {@code after} is the {@code next} of the previous one. */
    public record ListPayments(Owner owner, Filter filter, int limit, Optional<String> after) implements BusMessage {}

    /** One page. Only the first has the totals. A notice says why the roles are missing. */
    public record PaymentList(
            List<ListedPayment> payments,
            Optional<String> next,
            @JsonField(omitEmpty = true) Optional<Totals> totals,
            @JsonField(omitEmpty = true) String notice)
            implements BusMessage {
        /** The same with a notice. */
        public PaymentList withNotice(String text) {
            return new PaymentList(payments, next, totals, text);
        }
    }

    /** A payment in a list. Its ID is also that of its entry. A pending one has no role. */
    public record ListedPayment(
            ItemId id,
            String source,
            String bookedOn,
            String counterparty,
            String purpose,
            @JsonField(inline = true) PaymentAmount amount,
            String account,
            String method,
            @JsonField(omitEmpty = true) String originalAmount,
            @JsonField(omitEmpty = true) String originalCurrency,
            @JsonField(omitEmpty = true) Optional<SpendingApi.Role> role) {}

    /**
     * The sums of all pages.
     *
     * @param currencies one for each currency, the most used first
     * @param months the latest first
     * @param accounts all accounts, whatever the filter
     */
    public record Totals(List<Sum> currencies, List<Month> months, List<String> accounts) {}

    /** The sums of a month such as {@code 2024-04}, in the order of {@link Totals#currencies}. */
    public record Month(String month, List<Sum> currencies) {}

    /**
     * The booked payments in one currency.
     *
     * @param moneyOut zero or negative
     * @param pending how many more payments are pending
     */
    public record Sum(String currency, String moneyIn, String moneyOut, String net, long count, long pending) {}
}
