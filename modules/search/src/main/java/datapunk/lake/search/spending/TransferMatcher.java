package datapunk.lake.search.spending;

import datapunk.lake.model.text.WordPattern;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.payment.BookedPayment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the transfers between the user's own accounts.
 *
 * <p>Two entries are a pair if they have opposite amounts in two accounts. Each is paired once, the nearest days first.
 * Entries that name an imported account are paired with it first, within ten days; then all others but purchases by
 * card or PayPal, within four. An entry that names an account's number is a transfer even without its other half. For
 * example, −500 on 1 May and on 3 May and +500 in another account on 4 May give one pair, and the first debit counts.
 */
final class TransferMatcher {
    private static final int MAX_DAYS = 4;
    private static final int MAX_DAYS_IF_NAMED = 10;
    private static final String PAYPAL = "paypal";

    /** The feeds whose accounts other statements name by the service, because they have no number. */
    private static final Set<String> SERVICES = Set.of(PAYPAL, "revolut");

    /** Banks give the repayment of a card, and some a transfer too, the type of a card purchase. */
    private static final Pattern NO_PURCHASE =
            WordPattern.compile("(?i)karten-?abrechnung|abrechnung (kredit)?karte|kartenausgleich|umbuchung"
                    + "|repayment|autopay|credit ?card (bill|payment|settlement)|\\btransfer to\\b");

    /** What older statements of PayPal have as the counterparty or type of their funding, withdrawals and conversions. */
    private static final Pattern PAYPAL_BALANCE = Pattern.compile(
            "(?i)bank account|(credit|debit) card|bankkonto|kreditkarte|currency conversion|währungsumrechnung");

    private static final Pattern EXCHANGE = Pattern.compile("(?i)exchange|(um)?tausch");

    private final Map<UUID, Optional<BookedPayment>> transfers = new HashMap<>();
    private final Set<String> accounts = new HashSet<>();
    private final Map<String, Set<String>> accountsByService = new HashMap<>();
    private final Map<String, String> accountsByName = new HashMap<>();
    private final Set<UUID> cardPurchases = new HashSet<>();
    private final Set<String> shops = new HashSet<>();
    private final Function<String, String> identify;

    /** An entry that may be paired, with the accounts that it names. */
    private record Candidate(BookedPayment payment, Set<String> named, boolean isPurchase) {
        /** All that decides whether it fits. */
        List<Object> listTraits() {
            return List.of(payment.account(), named, isPurchase);
        }

        boolean fits(Candidate other, boolean needsName) {
            return !payment.account().equals(other.payment.account())
                    && accepts(other)
                    && other.accepts(this)
                    && !(needsName && named.isEmpty() && other.named.isEmpty());
        }

        private boolean accepts(Candidate other) {
            return named.isEmpty() ? !isPurchase : named.contains(other.payment.account());
        }
    }

    private record Slot(Price price, long day) {}

    /** {@code identify} is {@link MerchantNames#identify}. */
    TransferMatcher(List<BookedPayment> payments, Function<String, String> identify) {
        this.identify = identify;
        for (BookedPayment payment : payments) {
            if (accounts.add(payment.account())) {
                accountsByName.put(identify.apply(payment.account()), payment.account());
            }
            if (SERVICES.contains(payment.feed())) {
                accountsByService
                        .computeIfAbsent(payment.feed(), _ -> new HashSet<>())
                        .add(payment.account());
            }
            if (isCardPurchase(payment)) {
                cardPurchases.add(payment.id().item());
                shops.add(identify.apply(payment.counterparty()));
            }
        }
        shops.remove("");
        accountsByName.remove("");
    }

    /** Returns the transfers among some of the payments, each with its other half if that is known. */
    Map<UUID, Optional<BookedPayment>> match(List<BookedPayment> payments) {
        List<Candidate> candidates = payments.stream()
                .map(payment -> new Candidate(payment, listNamedAccounts(payment), isPurchase(payment)))
                .filter(candidate ->
                        !candidate.isPurchase() || !candidate.named().isEmpty())
                .toList();
        pair(candidates, MAX_DAYS_IF_NAMED, true);
        pair(candidates, MAX_DAYS, false);
        payments.stream()
                .filter(payment ->
                        isInternal(payment) || !listOwnCounterparties(payment).isEmpty())
                .forEach(payment -> transfers.putIfAbsent(payment.id().item(), Optional.empty()));
        return transfers;
    }

    private void pair(List<Candidate> candidates, int maxDays, boolean needsName) {
        List<Candidate> open = candidates.stream()
                .filter(one -> !transfers.containsKey(one.payment().id().item()))
                .toList();
        Map<Slot, Map<List<Object>, Deque<Integer>>> credits = new HashMap<>();
        for (int i = 0; i < open.size(); i++) {
            Candidate one = open.get(i);
            if (one.payment().isCredit()) {
                credits.computeIfAbsent(
                                new Slot(
                                        one.payment().price(),
                                        one.payment().bookedOn().toEpochDay()),
                                _ -> new HashMap<>())
                        .computeIfAbsent(one.listTraits(), _ -> new ArrayDeque<>(1))
                        .add(i);
            }
        }
        Set<Price> credited = credits.keySet().stream().map(Slot::price).collect(Collectors.toSet());
        List<Candidate> debits = open.stream()
                .filter(one -> one.payment().isDebit()
                        && credited.contains(one.payment().price().abs()))
                .collect(Collectors.toCollection(ArrayList::new));
        // The credit is 0, 1, -1, 2, -2 … days after the debit.
        for (int step = 0; step <= 2 * maxDays; step++) {
            int days = step % 2 == 1 ? (step + 1) / 2 : -step / 2;
            debits.removeIf(debit -> {
                BookedPayment payment = debit.payment();
                var slot = new Slot(payment.price().abs(), payment.bookedOn().toEpochDay() + days);
                return pairWithFirst(debit, credits.getOrDefault(slot, Map.of()).values(), open, needsName);
            });
        }
    }

    /** Each queue has the indexes of credits with equal traits, so only its first one has to be tested. */
    private boolean pairWithFirst(
            Candidate debit, Collection<Deque<Integer>> credits, List<Candidate> open, boolean needsName) {
        Deque<Integer> first = null;
        for (Deque<Integer> queue : credits) {
            if (!queue.isEmpty()
                    && debit.fits(open.get(queue.element()), needsName)
                    && (first == null || queue.element() < first.element())) {
                first = queue;
            }
        }
        if (first == null) {
            return false;
        }
        BookedPayment credit = open.get(first.remove()).payment();
        transfers.put(debit.payment().id().item(), Optional.of(credit));
        transfers.put(credit.id().item(), Optional.of(debit.payment()));
        return true;
    }

    /** A card can fund PayPal or Revolut, so their names count on a purchase too. */
    private Set<String> listNamedAccounts(BookedPayment payment) {
        Set<String> named = listOwnCounterparties(payment);
        accountsByService.forEach((service, itsAccounts) -> {
            if (!service.equals(payment.feed())
                    && identify.apply(payment.counterparty()).contains(service)) {
                named.addAll(itsAccounts);
            }
        });
        return named;
    }

    /** Lists the other accounts whose number or own name an entry has. */
    private Set<String> listOwnCounterparties(BookedPayment payment) {
        Set<String> named = new HashSet<>(payment.numbers());
        named.retainAll(accounts);
        String name = identify.apply(payment.counterparty());
        if (accountsByName.containsKey(name) && !SERVICES.contains(name)) {
            named.add(accountsByName.get(name));
        }
        named.remove(payment.account());
        if (cardPurchases.contains(payment.id().item())) {
            named.clear(); // The number is that of the card.
        }
        return named;
    }

    /** Whether an entry pays a shop or is a shop's refund, so that an opposite amount elsewhere is a coincidence. */
    private boolean isPurchase(BookedPayment payment) {
        if (payment.feed().equals(PAYPAL)) {
            return !isInternal(payment);
        }
        return payment.isDebit()
                ? cardPurchases.contains(payment.id().item())
                : shops.contains(identify.apply(payment.counterparty()));
    }

    private static boolean isCardPurchase(BookedPayment payment) {
        return payment.isDebit()
                && payment.method().equals("card")
                && !NO_PURCHASE
                        .matcher(payment.type() + " " + payment.counterparty() + " " + payment.purpose())
                        .find();
    }

    /** Whether an entry funds, empties or converts the balance of a service. */
    private static boolean isInternal(BookedPayment payment) {
        return payment.feed().equals(PAYPAL)
                ? payment.method().equals("transfer")
                        || Stream.of(payment.counterparty(), payment.type()).anyMatch(PAYPAL_BALANCE.asMatchPredicate())
                : SERVICES.contains(payment.feed())
                        && EXCHANGE.matcher(payment.type()).matches();
    }
}
