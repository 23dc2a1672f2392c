package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.correction.Correction.LinkPayment;
import datapunk.lake.model.correction.Correction.PaymentLink;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The calls of {@code search} about what was spent, and about the links of a payment. The caller must be allowed to read
 * money. Places, orders, bookings and emails are left out unless the caller may read them too.
 */
public final class SpendingApi {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** Adds up expenses. */
    public static final Call<AddUp, Spending> ADD_UP = new Call<>("search.spending.add", DEADLINE);

    /** Returns the links of a payment, and what else it could be linked to; fault {@link #PAYMENT_UNKNOWN}. */
    public static final Call<ReadLinks, PaymentLinks> LINKS = new Call<>("search.payment.links", DEADLINE);

    /** Checks corrections before they are stored; faults {@link #PAYMENT_UNKNOWN} and {@code payment-link-invalid}. */
    public static final Call<CheckEdits, Done> CHECK = new Call<>("search.payment.check", DEADLINE);

    /** The payment is pending, hidden, deleted or somebody else's, or has never existed. */
    public static final Fault PAYMENT_UNKNOWN =
            Fault.missing("payment-unknown", "There is no such booked payment. It may be pending, hidden or deleted.");

    private SpendingApi() {}

    /**
     * Requests the expenses of some days, with both ends.
     *
     * @param isTrip selects only expenses with a place, by the day on which the user was there
     * @param place the ID of a place, or empty for all
     * @param limit how many expenses are listed
     */
    public record AddUp(
            Asker asker, Optional<LocalDate> from, Optional<LocalDate> to, boolean isTrip, String place, int limit)
            implements BusMessage {}

    /**
     * What was spent.
     *
     * @param amounts one for each currency, the most used first
     * @param withoutPlace how many expenses of these days have no place; 0 for a caller who may not read places
     * @param expenses the latest first
     */
    public record Spending(List<Amount> amounts, int count, int withoutPlace, List<ListedExpense> expenses)
            implements BusMessage {}

    /** An exact decimal without a sign, and its currency. */
    public record Amount(String amount, String currency) {}

    /** An expense. Its amount is less its refunds. */
    public record ListedExpense(
            ItemId id,
            LocalDate date,
            String counterparty,
            @JsonField(inline = true) Amount amount,
            @JsonField(omitEmpty = true) Optional<Amount> original,
            @JsonField(omitEmpty = true) Optional<PaymentPlace> place) {}

    /** Where a payment was made. The ID and name are empty if only the town or country is known. */
    public record PaymentPlace(
            @JsonField(omitEmpty = true) String id,
            @JsonField(omitEmpty = true) String name,
            String town,
            String country,
            String countryCode) {}

    /** Requests the links of a payment. */
    public record ReadLinks(Asker asker, ItemId payment) implements BusMessage {}

    /** What a booked payment counts as. */
    public enum Role {
        EXPENSE,
        TRANSFER,
        REFUND,
        INCOME
    }

    /**
     * The links of a payment.
     *
     * @param net what an expense cost after its refunds
     * @param other the other half of a transfer, or the payment that a refund is for
     * @param corrected the links that the user has set or removed
     * @param indexing whether the receipt may change, because some attachments of emails are not read yet
     */
    public record PaymentLinks(
            Role role,
            @JsonField(omitEmpty = true) Optional<Amount> net,
            @JsonField(omitEmpty = true) Optional<LinkedPayment> other,
            List<LinkedPayment> refunds,
            @JsonField(omitEmpty = true) Optional<PaymentPlace> place,
            @JsonField(omitEmpty = true) Optional<LinkedReceipt> receipt,
            List<PaymentLink> corrected,
            Candidates candidates,
            @JsonField(omitEmpty = true) boolean indexing)
            implements BusMessage {}

    /** What a payment could be linked to, the most likely first. */
    public record Candidates(
            List<LinkedPayment> transfers,
            List<LinkedPayment> refunded,
            List<LinkedReceipt> receipts,
            List<PossiblePlace> places) {}

    /** Another payment. Its amount has a sign. */
    public record LinkedPayment(
            ItemId id, LocalDate date, String counterparty, String account, String amount, String currency) {}

    /** An order, booking or email. {@code kind} is that of its record, and {@code date} when it was ordered or sent. */
    public record LinkedReceipt(
            ItemId id,
            String kind,
            String title,
            @JsonField(omitEmpty = true) String reference,
            @JsonField(omitEmpty = true) Optional<LocalDate> date) {}

    /** A stay, with an instant in it. */
    public record PossiblePlace(@JsonField(inline = true) PaymentPlace place, LocalDate date, Instant at) {}

    /** Requests a check. */
    public record CheckEdits(Asker asker, List<LinkPayment> edits) implements BusMessage {}
}
