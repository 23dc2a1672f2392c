package datapunk.lake.search.spending;

import datapunk.lake.search.payment.BookedPayment;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Finds the payment that a credit refunds.
 *
 * <p>It is one to the same counterparty in the 90 days before, of which at least as much is left. An equal amount is
 * preferred, and then the latest. For example, after −80 and −30 to a shop, +80 refunds the first, +20 a part of the
 * second, and another +20 is income.
 */
final class RefundMatcher {
    static final int MAX_DAYS = 90;

    private final Map<UUID, BookedPayment> refunded = new HashMap<>();
    private final Map<UUID, List<BookedPayment>> refunds = new HashMap<>();

    /** Matches the credits among some payments. {@code identify} is {@link MerchantNames#identify}. */
    void match(List<BookedPayment> payments, Function<String, String> identify) {
        Map<String, List<BookedPayment>> debits = new HashMap<>();
        Comparator<BookedPayment> debitsFirst =
                Comparator.comparing(BookedPayment::storedDay).thenComparing(BookedPayment::isCredit);
        for (BookedPayment payment : payments.stream().sorted(debitsFirst).toList()) {
            String counterparty = identify.apply(payment.counterparty());
            if (!counterparty.isEmpty()) {
                List<BookedPayment> earlier = debits.computeIfAbsent(counterparty, _ -> new ArrayList<>());
                if (payment.isDebit()) {
                    earlier.add(payment);
                } else if (payment.isCredit()) {
                    choose(payment, earlier).ifPresent(debit -> link(payment, debit));
                }
            }
        }
    }

    /** Makes a credit the refund of a debit, if enough of that is left. */
    void link(BookedPayment credit, BookedPayment debit) {
        if (canRefund(credit, debit)) {
            refunded.put(credit.id().item(), debit);
            refunds.computeIfAbsent(debit.id().item(), _ -> new ArrayList<>()).add(credit);
        }
    }

    Optional<BookedPayment> findRefunded(BookedPayment credit) {
        return Optional.ofNullable(refunded.get(credit.id().item()));
    }

    List<BookedPayment> listRefunds(BookedPayment debit) {
        return refunds.getOrDefault(debit.id().item(), List.of());
    }

    /** Returns what was paid less what was refunded, without a sign. */
    BigDecimal computeNet(BookedPayment debit) {
        return listRefunds(debit).stream()
                .map(credit -> credit.price().amount())
                .reduce(debit.price().amount().negate(), BigDecimal::subtract);
    }

    private Optional<BookedPayment> choose(BookedPayment credit, List<BookedPayment> earlier) {
        LocalDate first = credit.storedDay().minusDays(MAX_DAYS);
        List<BookedPayment> possible = earlier.reversed().stream()
                .takeWhile(debit -> !debit.storedDay().isBefore(first))
                .filter(debit -> canRefund(credit, debit))
                .toList();
        return possible.stream()
                .filter(debit -> debit.price().abs().equals(credit.price()))
                .findFirst()
                .or(() -> possible.stream().findFirst());
    }

    private boolean canRefund(BookedPayment credit, BookedPayment debit) {
        return credit.isCredit()
                && credit.price().currency().equals(debit.price().currency())
                && computeNet(debit).compareTo(credit.price().amount()) >= 0;
    }
}
