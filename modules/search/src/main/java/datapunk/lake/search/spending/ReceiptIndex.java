package datapunk.lake.search.spending;

import static java.util.function.Predicate.not;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.booking.Booking;
import datapunk.lake.search.booking.Order;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.payment.BookedPayment;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The orders and bookings of an account, by the amounts that may be charged for them.
 *
 * <p>The records with one reference are one receipt. An order may be charged as a whole or for each shipment, and a
 * booking as a whole or for each leg. So an order with items of 10 and 20 in one shipment and 5 in another is found by
 * 35, 30 and 5.
 */
final class ReceiptIndex {
    private static final LocalTime NOON = LocalTime.of(12, 0);
    private static final EqualReceipts NONE = new EqualReceipts(List.of());

    private final Map<Price, Set<Receipt>> byPrice = new HashMap<>();
    private final Map<UUID, Receipt> byRecord = new HashMap<>();

    /** Only for the prices that a payment has had. */
    private final Map<Price, EqualReceipts> indexed = new ConcurrentHashMap<>();

    ReceiptIndex(List<Booking> bookings, List<Order> orders) {
        group(orders, order -> order.reference().isEmpty() ? order.id() : List.of(order.seller(), order.reference()))
                .forEach(this::addOrder);
        group(
                        bookings,
                        booking -> booking.reference().isEmpty()
                                ? booking.id()
                                : List.of(booking.type(), booking.reference()))
                .forEach(this::addBooking);
    }

    /** Lists those with the amount of a payment, or with its original amount. */
    List<Receipt> listByAmount(BookedPayment payment) {
        EqualReceipts charged = findEqual(Optional.of(payment.price()));
        return Stream.concat(
                        charged.list().stream(),
                        findEqual(payment.original()).list().stream().filter(not(charged::hasPurchaseOf)))
                .toList();
    }

    /** Whether one of {@link #listByAmount} explains a payment. */
    boolean explain(BookedPayment payment, ZoneId zone) {
        EqualReceipts charged = findEqual(Optional.of(payment.price()));
        return charged.explain(payment, zone, _ -> true)
                || findEqual(payment.original()).explain(payment, zone, not(charged::hasPurchaseOf));
    }

    private EqualReceipts findEqual(Optional<Price> amount) {
        return amount.map(Price::abs)
                .filter(byPrice::containsKey)
                .map(price ->
                        indexed.computeIfAbsent(price, _ -> new EqualReceipts(byPrice.getOrDefault(price, Set.of()))))
                .orElse(NONE);
    }

    /** Finds the receipt that a record belongs to. */
    Optional<Receipt> find(ItemId record) {
        return Optional.ofNullable(byRecord.get(record.item()));
    }

    private void addOrder(List<Order> items) {
        Order first = items.getFirst();
        var receipt = new Receipt(
                first.id(),
                ObservationKind.PURCHASE,
                KindGroup.MONEY,
                first.title() + (items.size() > 1 ? ", …" : ""),
                first.seller(),
                first.reference(),
                first.id().hasTime() ? first.id().time() : Receipt.UNDATED,
                collectEmails(items.stream().map(Order::email)));
        items.forEach(item -> byRecord.put(item.id().item(), receipt));
        Stream.concat(Stream.of(items), group(items, Order::shipment).stream())
                .forEach(charged -> add(Price.addUp(charged.stream().flatMap(item -> item.price().stream())), receipt));
    }

    private void addBooking(List<Booking> legs) {
        Booking first = legs.getFirst();
        var receipt = new Receipt(
                first.id(),
                ObservationKind.BOOKING,
                KindGroup.BOOKINGS,
                first.title(),
                first.seller() + " " + first.venue(),
                first.reference(),
                first.orderedOn()
                        .map(day -> day.atTime(NOON).toInstant(ZoneOffset.UTC).toEpochMilli())
                        .orElse(Receipt.UNDATED),
                collectEmails(legs.stream().map(Booking::email)));
        legs.forEach(leg -> byRecord.put(leg.id().item(), receipt));
        List<Price> prices = legs.stream().flatMap(leg -> leg.price().stream()).toList();
        add(prices, receipt);
        add(Price.addUp(prices.stream()), receipt);
    }

    private void add(List<Price> prices, Receipt receipt) {
        prices.forEach(price ->
                byPrice.computeIfAbsent(price, _ -> new LinkedHashSet<>()).add(receipt));
    }

    private static Set<UUID> collectEmails(Stream<Optional<ItemId>> emails) {
        return emails.flatMap(Optional::stream).map(ItemId::item).collect(Collectors.toSet());
    }

    private static <T> Collection<List<T>> group(List<T> records, Function<T, Object> key) {
        return records.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
