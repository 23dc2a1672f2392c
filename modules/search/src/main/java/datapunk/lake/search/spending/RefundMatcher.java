package datapunk.lake.search.spending;

import datapunk.lake.search.payment.BookedPayment;
import java.math.BigDecimal;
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
    private final Map<UUID, BigDecimal> nets = new HashMap<>();

    /** Matches the credits among some payments. {@code identify} is {@link MerchantNames#identify}. */
    void match(List<BookedPayment> payments, Function<String, String> identify) {
        Map<List<String>, List<BookedPayment>> groups = new HashMap<>();
        for (BookedPayment payment : payments) {
            String counterparty = identify.apply(payment.counterparty());
            if (!counterparty.isEmpty()) {
                groups.computeIfAbsent(List.of(counterparty, payment.price().currency()), _ -> new ArrayList<>())
                        .add(payment);
            }
        }
        groups.values().stream()
                .filter(group -> group.stream().anyMatch(BookedPayment::isCredit))
                .forEach(this::matchGroup);
    }

    private void matchGroup(List<BookedPayment> payments) {
        payments.sort(Comparator.comparing(BookedPayment::storedDay).thenComparing(BookedPayment::isCredit));
        var debits = new OpenDebits(payments.size());
        for (BookedPayment payment : payments) {
            if (payment.isDebit()) {
                debits.add(payment, computeNet(payment));
            } else if (payment.isCredit()) {
                debits.take(payment.price(), payment.storedDay().minusDays(MAX_DAYS))
                        .ifPresent(debit -> link(payment, debit));
            }
        }
    }

    /** Makes a credit the refund of a debit, if enough of that is left. */
    void link(BookedPayment credit, BookedPayment debit) {
        if (canRefund(credit, debit)) {
            refunded.put(credit.id().item(), debit);
            refunds.computeIfAbsent(debit.id().item(), _ -> new ArrayList<>()).add(credit);
            nets.put(
                    debit.id().item(), computeNet(debit).subtract(credit.price().amount()));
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
        return nets.getOrDefault(debit.id().item(), debit.price().amount().negate());
    }

    private boolean canRefund(BookedPayment credit, BookedPayment debit) {
        return credit.isCredit()
                && credit.price().currency().equals(debit.price().currency())
                && computeNet(debit).compareTo(credit.price().amount()) >= 0;
    }
}
