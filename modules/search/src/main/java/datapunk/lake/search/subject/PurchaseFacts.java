package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.IndexLag;
import datapunk.lake.search.receipt.Purchase;
import datapunk.lake.search.receipt.PurchaseKind;
import datapunk.lake.search.receipt.TotalFinder;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reads what was booked or ordered. A booking counts on its first day, whether or not that has come. */
public final class PurchaseFacts {
    /** A caller must be allowed to read one of these. */
    static final Set<KindGroup> GROUPS = Set.of(KindGroup.MONEY, KindGroup.BOOKINGS);

    private final FactScan scan;
    private final PurchaseSites sites;
    private final long now = System.currentTimeMillis();

    private PurchaseFacts(FactScan scan) throws IOException {
        this.scan = scan;
        sites = new PurchaseSites(scan);
    }

    /** Lists what a caller must be allowed to read. Without a kind, the question is about what they may read. */
    public static Set<KindGroup> listNeededGroups(CallerData data, HistoryQuery query) {
        return PurchaseKind.parse(query.conditions().kind())
                .map(kind -> Set.of(kind.findGroup()))
                .orElse(GROUPS.stream().anyMatch(data::allows) ? Set.of() : GROUPS);
    }

    /**
     * Whether a purchase that the caller may read has some words. While some are missing, any words may be theirs. The
     * question then waits for them, instead of being read as another one.
     */
    public static boolean mayHaveTitle(CallerData data, String words) throws IOException {
        Predicate<String> hasWords = TitleWords.compile(words);
        return GROUPS.stream().anyMatch(data::allows)
                && (isLagging(data)
                        || data.readPurchases().stream().anyMatch(purchase -> hasWords.test(purchase.words())));
    }

    /** Whether the index is behind, or emails and documents that the caller may read have files that are not read yet. */
    public static boolean isLagging(CallerData data) throws IOException {
        IndexLag lag = data.openIndex().snapshot().lag();
        return lag.isBehind() || lag.isExtracting(findTextKinds(data));
    }

    /** Whether some of these files wait for text recognition. That can take days, so a question does not wait for it. */
    public static boolean hasPendingScans(CallerData data) throws IOException {
        return data.openIndex().snapshot().lag().isRecognising(findTextKinds(data));
    }

    private static long findTextKinds(CallerData data) throws IOException {
        return TotalFinder.KINDS & data.openIndex().findReadableKinds();
    }

    static void read(FactScan scan) throws IOException {
        new PurchaseFacts(scan).offerAll();
    }

    /** The last booking is the latest that has begun, or else the latest that is still to come. */
    private void offerAll() throws IOException {
        HistoryConditions conditions = scan.query.conditions();
        Optional<PurchaseKind> kind = PurchaseKind.parse(conditions.kind());
        Predicate<String> hasWords = TitleWords.compile(conditions.title());
        List<Fact> facts = new ArrayList<>();
        for (Purchase purchase : scan.data.readPurchases()) {
            if (kind.map(wanted -> wanted.includes(purchase.kind())).orElse(true)) {
                List<Fact> parts = purchase.parts().stream()
                        .map(part -> describe(purchase, part))
                        .toList();
                parts.stream().filter(Fact::isDated).forEach(part -> scan.recorded.add(part.day()));
                if (!parts.getFirst().isDated()) {
                    scan.noteUndatedPurchase();
                }
                if (hasWords.test(purchase.words())
                        && (conditions.currency().isEmpty()
                                || purchase.price()
                                        .filter(price -> price.currency().equals(conditions.currency()))
                                        .isPresent())) {
                    facts.addAll(select(parts));
                }
            }
        }
        Operation operation = scan.query.operation();
        if (operation != Operation.NEXT) {
            facts.stream().filter(fact -> !isComing(fact)).forEach(scan::offer);
        }
        if (operation != Operation.LAST || !scan.hasMatch()) {
            facts.stream().filter(this::isComing).forEach(scan::offer);
        }
    }

    /** Any leg can be the next or last one. Otherwise a journey counts once, at the first leg that leads to the place. */
    private List<Fact> select(List<Fact> legs) {
        if (scan.query.operation() == Operation.NEXT || scan.query.operation() == Operation.LAST) {
            return legs;
        }
        Fact first = legs.getFirst();
        Fact there = legs.stream()
                .filter(leg -> scan.place.sites().test(leg.site(), leg.day()))
                .findFirst()
                .orElse(first);
        return List.of(new Fact(
                        first.day(),
                        first.start(),
                        first.end(),
                        there.site(),
                        there.name(),
                        there.id(),
                        Map.of(),
                        Map.of())
                .withCost(first.cost().orElseThrow()));
    }

    private boolean isComing(Fact fact) {
        if (fact.lacksTime()) {
            return fact.day().isAfter(scan.findToday().minusDays(scan.query.operation() == Operation.NEXT ? 1 : 0));
        }
        return fact.start() >= now;
    }

    private Fact describe(Purchase purchase, Purchase.Part part) {
        boolean hasTime = part.hasTime() && part.id().hasTime();
        LocalDate day = part.day()
                .orElseGet(() -> hasTime ? scan.timeline.findDay(part.id().time(), Site.UNKNOWN) : Fact.UNDATED);
        long start = hasTime || day.equals(Fact.UNDATED) ? part.id().time() : scan.timeline.findStart(day);
        return new Fact(
                        day,
                        start,
                        start,
                        sites.locate(part, day),
                        part.name(),
                        Optional.of(part.id()),
                        Map.of(),
                        Map.of())
                .withCost(new Fact.Cost(purchase.price(), purchase.source(), hasTime));
    }
}
