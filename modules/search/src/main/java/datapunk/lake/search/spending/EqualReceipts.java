package datapunk.lake.search.spending;

import datapunk.lake.search.payment.BookedPayment;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The receipts with one price, indexed so that a payment is not compared with each of them. It never changes. */
final class EqualReceipts {
    private final Map<Object, Receipt> byPurchase = new LinkedHashMap<>();
    private final Map<String, NavigableMap<Long, List<Receipt>>> bySellerWordAndTime = new HashMap<>();
    private final NavigableMap<String, List<Receipt>> byReference = new TreeMap<>();

    EqualReceipts(Collection<Receipt> receipts) {
        receipts.forEach(receipt -> byPurchase.putIfAbsent(identifyPurchase(receipt), receipt));
        for (Receipt receipt : byPurchase.values()) {
            for (String word : MerchantNames.listSellerWords(receipt.seller())) {
                bySellerWordAndTime
                        .computeIfAbsent(word, _ -> new TreeMap<>())
                        .computeIfAbsent(receipt.time(), _ -> new ArrayList<>(1))
                        .add(receipt);
            }
            byReference
                    .computeIfAbsent(MerchantNames.joinReference(receipt.reference()), _ -> new ArrayList<>(1))
                    .add(receipt);
        }
    }

    /** A shop's email and its export have the same order. */
    private static Object identifyPurchase(Receipt receipt) {
        return receipt.reference().isEmpty() ? receipt.id() : List.of(receipt.group(), receipt.reference());
    }

    /** Lists one receipt for each purchase. */
    Collection<Receipt> list() {
        return byPurchase.values();
    }

    boolean hasPurchaseOf(Receipt receipt) {
        return byPurchase.containsKey(identifyPurchase(receipt));
    }

    /** Whether one of them {@link Receipt#explains} a payment and passes a test. */
    boolean explain(BookedPayment payment, ZoneId zone, Predicate<Receipt> test) {
        if (byPurchase.isEmpty()) {
            return false;
        }
        Predicate<Receipt> fits = receipt -> test.test(receipt) && receipt.explains(payment, zone);
        List<String> words = MerchantNames.listWords(Receipt.joinText(payment));
        long first = Receipt.findEarliest(payment, zone);
        long last = Receipt.findLatest(payment, zone);
        for (int i = 0; i < words.size(); i++) {
            NavigableMap<Long, List<Receipt>> ofSeller = bySellerWordAndTime.get(words.get(i));
            if ((ofSeller != null && hasAny(ofSeller.subMap(first, true, last, true), fits))
                    || hasReferenceAtStart(words.subList(i, words.size()), fits)) {
                return true;
            }
        }
        return false;
    }

    /** Looks up the references for which {@link MerchantNames#hasName} can hold from the first word on. */
    private boolean hasReferenceAtStart(List<String> words, Predicate<Receipt> fits) {
        var joined = new StringBuilder();
        NavigableMap<String, List<Receipt>> longer = byReference;
        for (String word : words) {
            String start = joined.append(word).toString();
            longer = byReference.subMap(start, true, start + Character.MAX_VALUE, true);
            if (longer.isEmpty()) {
                return false;
            }
            if (longer.getOrDefault(start, List.of()).stream().anyMatch(fits)) {
                return true;
            }
        }
        return joined.length() >= MerchantNames.SHORTEST_CUT_NAME && hasAny(longer, fits);
    }

    /** A stream over a part of a sorted map would first count that part. */
    private static boolean hasAny(Map<?, List<Receipt>> groups, Predicate<Receipt> fits) {
        for (List<Receipt> group : groups.values()) {
            if (group.stream().anyMatch(fits)) {
                return true;
            }
        }
        return false;
    }
}
