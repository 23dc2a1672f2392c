package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryRelation;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.payment.BookedPayment;
import datapunk.lake.search.spending.MerchantNames;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the payments that count as spending. One that was refunded in full does not. */
public final class SpendingFacts {
    private final FactScan scan;
    private final boolean isOnTrip;
    private final boolean needsPlaces;
    private final Predicate<String> hasNameOfPlace;

    private SpendingFacts(FactScan scan) {
        this.scan = scan;
        isOnTrip = isLimitedToStays(scan.query);
        needsPlaces = needsPlaces(scan.query);
        boolean isVenue = scan.query.conditions().hasPlace() && !scan.place.isArea();
        hasNameOfPlace = isVenue ? matchName(scan.query.conditions().place()) : _ -> false;
    }

    /** Whether a question leaves out the payments that have no place. Rent is not spent on a trip. */
    public static boolean needsPlaces(HistoryQuery query) {
        return query.subject() == Subject.SPENDING && (SubjectRules.needsLocation(query) || isLimitedToStays(query));
    }

    private static boolean isLimitedToStays(HistoryQuery query) {
        return query.relation()
                .filter(relation -> relation.related().subject() == Subject.TRIPS
                        ? !relation.kind().isOrder()
                                && !relation.related().limits().without()
                        : relation.related().subject() == Subject.VISITS
                                && relation.kind() == HistoryRelation.Kind.DURING)
                .isPresent();
    }

    /** Whether the caller has paid a counterparty with some words in its name. */
    public static boolean hasCounterparty(CallerData data, String words) {
        Predicate<String> hasWords = TitleWords.compile(words).or(matchName(words));
        return listDebits(data).map(BookedPayment::counterparty).anyMatch(hasWords);
    }

    /** Whether the condition {@code title} finds a payment of the caller. */
    public static boolean hasTitle(CallerData data, String words) {
        return listDebits(data).anyMatch(matchTitle(data, words));
    }

    private static Stream<BookedPayment> listDebits(CallerData data) {
        return data.allows(KindGroup.MONEY)
                ? data.readMoney().listPayments().stream().filter(BookedPayment::isDebit)
                : Stream.empty();
    }

    /** The purpose is searched only for words that no counterparty has, such as "rent". */
    private static Predicate<BookedPayment> matchTitle(CallerData data, String words) {
        Predicate<String> hasWords = TitleWords.compile(words);
        Predicate<String> hasName = hasWords.or(matchName(words));
        return words.isEmpty() || hasCounterparty(data, words)
                ? payment -> hasName.test(payment.counterparty())
                : payment -> hasWords.test(payment.purpose());
    }

    private static Predicate<String> matchName(String name) {
        Map<String, Boolean> tested = new HashMap<>();
        return counterparty -> tested.computeIfAbsent(counterparty, _ -> MerchantNames.hasName(counterparty, name));
    }

    static void read(FactScan scan) {
        HistoryConditions conditions = scan.query.conditions();
        Predicate<BookedPayment> hasTitle = matchTitle(scan.data, conditions.title());
        var facts = new SpendingFacts(scan);
        for (Expense expense : new ExpenseReader(scan.data, scan.query.from(), scan.query.to()).list()) {
            scan.recorded.add(facts.findDay(expense));
            if (expense.net().amount().signum() > 0
                    && List.of("", expense.net().currency()).contains(conditions.currency())
                    && hasTitle.test(expense.payment())) {
                facts.offer(expense);
            }
        }
    }

    private LocalDate findDay(Expense expense) {
        return isOnTrip ? expense.siteDay() : expense.day();
    }

    private void offer(Expense expense) {
        BookedPayment payment = expense.payment();
        Fact fact = new Fact(
                        findDay(expense),
                        expense.start(),
                        expense.start(),
                        expense.site(),
                        payment.counterparty(),
                        Optional.of(payment.id()),
                        Map.of(),
                        Map.of())
                .withCost(new Fact.Cost(
                        Optional.of(expense.net()),
                        HistoryAnswer.Source.PAYMENTS,
                        isOnTrip ? expense.hasTimeAtSite() : expense.hasTime()));
        if (hasNameOfPlace.test(payment.counterparty()) && (expense.hasSite() || !isOnTrip)) {
            scan.offerAtPlace(fact);
        } else if (needsPlaces && !expense.hasSite()) {
            scan.noteWithoutPlace(fact);
        } else {
            scan.offer(fact);
        }
    }
}
