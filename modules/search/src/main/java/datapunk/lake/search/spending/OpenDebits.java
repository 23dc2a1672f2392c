package datapunk.lake.search.spending;

import datapunk.lake.search.booking.Price;
import datapunk.lake.search.payment.BookedPayment;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The debits to one counterparty in one currency, and what is left of each. Every operation takes logarithmic time. */
final class OpenDebits {
    private static final int NONE = -1;

    private final List<BookedPayment> debits = new ArrayList<>();
    private final Map<Price, Deque<Integer>> byPrice = new HashMap<>();
    private final int leaves;

    /** A binary tree with the root at 1. Each node has the most that is left of any debit below it. */
    private final BigDecimal[] left;

    OpenDebits(int capacity) {
        leaves = 2 * Integer.highestOneBit(capacity);
        left = new BigDecimal[2 * leaves];
        Arrays.fill(left, BigDecimal.ZERO);
    }

    /** Adds a debit that is not earlier than the others. */
    void add(BookedPayment debit, BigDecimal net) {
        byPrice.computeIfAbsent(debit.price().abs(), _ -> new ArrayDeque<>()).push(debits.size());
        setLeft(debits.size(), net);
        debits.add(debit);
    }

    /** Takes an amount from the latest debit of just that amount, or else from the latest of which enough is left. */
    Optional<BookedPayment> take(Price amount, LocalDate since) {
        int index = findEqual(amount);
        if (!isSince(index, since)) {
            index = findLatest(amount.amount());
        }
        if (!isSince(index, since)) {
            return Optional.empty();
        }
        setLeft(index, left[leaves + index].subtract(amount.amount()));
        return Optional.of(debits.get(index));
    }

    private boolean isSince(int index, LocalDate since) {
        return index != NONE && !debits.get(index).storedDay().isBefore(since);
    }

    private int findEqual(Price amount) {
        Deque<Integer> equal = byPrice.getOrDefault(amount, new ArrayDeque<>(0));
        while (!equal.isEmpty() && left[leaves + equal.element()].compareTo(amount.amount()) < 0) {
            equal.pop();
        }
        return equal.isEmpty() ? NONE : equal.element();
    }

    private int findLatest(BigDecimal amount) {
        if (left[1].compareTo(amount) < 0) {
            return NONE;
        }
        int node = 1;
        while (node < leaves) {
            node = left[2 * node + 1].compareTo(amount) >= 0 ? 2 * node + 1 : 2 * node;
        }
        return node - leaves;
    }

    private void setLeft(int index, BigDecimal amount) {
        left[leaves + index] = amount;
        for (int node = (leaves + index) / 2; node > 0; node /= 2) {
            left[node] = left[2 * node].max(left[2 * node + 1]);
        }
    }
}
