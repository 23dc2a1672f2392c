package datapunk.lake.search.receipt;

import datapunk.lake.bus.search.HistoryAnswer.Source;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Fix;
import datapunk.lake.search.booking.Booking;
import datapunk.lake.search.booking.Order;
import datapunk.lake.search.booking.Price;
import datapunk.lake.search.query.CallerRecords;
import datapunk.lake.search.receipt.Purchase.Part;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges bookings, orders and the totals of texts into purchases, so that each counts once.
 *
 * <p>Records with one reference are one purchase. Its legs may each repeat its price, so equal prices count once, and
 * different ones are added. The items of a shop's own export each have their own price, and replace the email about
 * their order. A text belongs to the records that came from it or whose reference it names, and only supplies a price
 * that they lack. Of several texts with one reference, the newest counts, and a cancellation leaves nothing.
 *
 * <p>For example, a confirmation with markup, a reminder and an invoice for the booking H24145 are one hotel, with the
 * price of the markup.
 */
public final class PurchaseList {
    /** Two sellers may use the same shorter reference. */
    private static final int SHORTEST_UNIQUE_REFERENCE = 6;

    /** The newest text of each purchase, by its key. */
    private final Map<String, StatedTotal> texts = new LinkedHashMap<>();

    /** The words of all texts of each purchase. */
    private final Map<String, StringJoiner> wordsByKey = new HashMap<>();

    private final Map<String, Set<String>> keysByCode = new HashMap<>();
    private final Map<UUID, String> keysByRecord = new HashMap<>();
    private final Set<String> withRecords = new HashSet<>();
    private final List<Purchase> purchases = new ArrayList<>();

    PurchaseList(List<Booking> bookings, List<Order> orders, List<StatedTotal> totals) {
        totals.forEach(this::addText);
        group(bookings, booking -> identify(booking.reference(), booking.seller(), booking.id()))
                .forEach(this::addBookings);
        group(orders, order -> identify(order.reference(), order.seller(), order.id()))
                .forEach(this::addOrders);
        addRemainingTexts();
    }

    /** The receipt of a payment service repeats the price of another sender's text of that day, under its own number. */
    private void addRemainingTexts() {
        Map<List<Object>, String> senders = new HashMap<>();
        Comparator<Map.Entry<String, StatedTotal>> countedFirst =
                Comparator.comparing(entry -> !withRecords.contains(entry.getKey())
                        && entry.getValue().purchase().kind() == PurchaseKind.ORDER);
        for (Map.Entry<String, StatedTotal> entry :
                texts.entrySet().stream().sorted(countedFirst).toList()) {
            StatedTotal text = entry.getValue();
            String first = senders.computeIfAbsent(
                    List.of(text.price(), Math.floorDiv(text.id().time(), Fix.DAY)), _ -> text.sender());
            boolean isRepeated = text.purchase().kind() == PurchaseKind.ORDER && !first.equals(text.sender());
            if (!withRecords.contains(entry.getKey()) && text.price().isPresent() && !isRepeated) {
                Purchase newest = text.purchase();
                String words = String.valueOf(wordsByKey.get(entry.getKey()));
                purchases.add(new Purchase(newest.kind(), newest.price(), newest.source(), newest.parts(), words));
            }
        }
    }

    /** Lists the purchases that are not cancelled. The records are those that the caller may read. */
    public static List<Purchase> read(
            List<Booking> bookings, List<Order> orders, CallerRecords records, TotalFinder finder) throws IOException {
        return new PurchaseList(bookings, orders, finder.find(records)).list();
    }

    List<Purchase> list() {
        return purchases;
    }

    private static <T> Map<String, List<T>> group(List<T> records, Function<T, String> key) {
        return records.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static String identify(String reference, String seller, ItemId id) {
        String code = reference.toUpperCase(Locale.ROOT).replace("#", "");
        if (code.isEmpty()) {
            return id.text();
        }
        return code.length() < SHORTEST_UNIQUE_REFERENCE ? code + " " + Tokens.normalise(seller) : code;
    }

    /** Without a reference, a text repeats another that has the same name, price and day. */
    private void addText(StatedTotal text) {
        Part part = text.purchase().parts().getFirst();
        String key = text.reference().isEmpty()
                ? String.join(
                        " ",
                        part.name(),
                        text.price()
                                .map(price -> price.amount().stripTrailingZeros() + price.currency())
                                .orElse(""),
                        Long.toString(part.day()
                                .map(LocalDate::toEpochDay)
                                .orElse(Math.floorDiv(text.id().time(), Fix.DAY))))
                : identify(text.reference(), text.sender(), text.id());
        // An invoice has a number of its own, and names that of the booking too.
        String known = texts.containsKey(key)
                ? key
                : text.codes().stream()
                        .sorted()
                        .filter(texts::containsKey)
                        .findFirst()
                        .orElse(key);
        texts.merge(known, text, PurchaseList::update);
        wordsByKey
                .computeIfAbsent(known, _ -> new StringJoiner(" "))
                .add(text.purchase().words());
        keysByRecord.put(text.id().item(), known);
        text.codes()
                .forEach(code ->
                        keysByCode.computeIfAbsent(code, _ -> new HashSet<>()).add(known));
    }

    /** A later invoice or reminder may state only the price, so the first text still says what and when it was. */
    private static StatedTotal update(StatedTotal older, StatedTotal newer) {
        if (older.price().isEmpty() || newer.price().isEmpty()) {
            return newer.price().isEmpty() ? newer : older;
        }
        Purchase stated = newer.purchase();
        boolean isComplete = stated.kind() != PurchaseKind.ORDER
                && stated.parts().getFirst().day().isPresent()
                && !stated.parts().getFirst().towns().isEmpty();
        Purchase described = isComplete ? stated : older.purchase();
        return new StatedTotal(
                older.reference(),
                older.sender(),
                newer.price(),
                older.codes(),
                new Purchase(described.kind(), newer.price(), Source.TEXTS, described.parts(), described.words()));
    }

    /** Takes the texts about some records, which then no longer count by themselves. */
    private List<StatedTotal> takeTexts(String key, Stream<Optional<ItemId>> emails) {
        List<String> keys = Stream.of(
                        Stream.of(key),
                        keysByCode.getOrDefault(key, Set.of()).stream().sorted(),
                        emails.flatMap(Optional::stream)
                                .flatMap(email -> Stream.ofNullable(keysByRecord.get(email.item()))))
                .flatMap(Function.identity())
                .filter(texts::containsKey)
                .distinct()
                .toList();
        // One total may be that of several bookings, and must then not be given to each.
        return keys.stream()
                .filter(one -> withRecords.add(one)
                        || Objects.requireNonNull(texts.get(one)).price().isEmpty())
                .map(texts::get)
                .toList();
    }

    /** A text cancels only the markup of older emails. */
    private static boolean isCancelled(List<StatedTotal> own, Optional<ItemId> email) {
        return own.stream()
                .anyMatch(text -> text.price().isEmpty()
                        && email.map(id -> id.time() < text.id().time()).orElse(true));
    }

    private void addBookings(String key, List<Booking> all) {
        List<StatedTotal> own = takeTexts(key, all.stream().map(Booking::email));
        // A pass stays on the phone after its booking has been cancelled, and markup says itself which leg is.
        boolean hasCancellation = all.stream().anyMatch(Booking::isCancelled);
        List<Booking> valid = all.stream()
                .filter(booking -> !booking.isCancelled()
                        && (hasCancellation ? booking.email().isPresent() : !isCancelled(own, booking.email())))
                .toList();
        Set<Price> counted = new HashSet<>();
        boolean lacksPrice = valid.stream().allMatch(booking -> booking.price().isEmpty());
        for (List<Booking> legs : group(valid, Booking::type).values()) {
            List<Price> prices = (lacksPrice
                            ? own.stream()
                                    .flatMap(text -> text.price().stream())
                                    .limit(1)
                            : legs.stream().flatMap(leg -> leg.price().stream()))
                    .filter(counted::add)
                    .toList();
            String type = legs.getFirst().type();
            purchases.add(new Purchase(
                    type.equals("lodging")
                            ? PurchaseKind.HOTEL
                            : PurchaseKind.parse(type).orElse(PurchaseKind.BOOKING),
                    Price.addUp(prices.stream()).stream().findFirst(),
                    lacksPrice && !prices.isEmpty() ? Source.TEXTS : Source.BOOKINGS,
                    legs.stream().map(PurchaseList::describe).toList(),
                    legs.stream()
                            .map(leg -> String.join(
                                    " ",
                                    leg.title(),
                                    leg.seller(),
                                    leg.venue(),
                                    leg.from(),
                                    leg.to(),
                                    leg.town(),
                                    leg.reference()))
                            .collect(Collectors.joining(" "))));
        }
    }

    private static Part describe(Booking booking) {
        return new Part(
                booking.id(),
                booking.type().equals("lodging") && !booking.venue().isEmpty() ? booking.venue() : booking.title(),
                booking.localStart().isEmpty() ? Optional.empty() : booking.findFirstDay(ZoneOffset.UTC),
                booking.id().hasTime() && !booking.localStart().matches("[\\d-]+"),
                booking.venue(),
                Stream.of(booking.town(), booking.to())
                        .filter(name -> !name.isEmpty())
                        .toList(),
                booking.country());
    }

    private void addOrders(String key, List<Order> all) {
        List<StatedTotal> own = takeTexts(key, all.stream().map(Order::email));
        List<Order> exported =
                all.stream().filter(order -> order.email().isEmpty()).toList();
        List<Order> items = exported.isEmpty() ? List.of(all.getLast()) : exported;
        for (Order order : items) {
            if (order.isCancelled() || (exported.isEmpty() && isCancelled(own, order.email()))) {
                continue;
            }
            Optional<Price> price = order.price()
                    .or(() -> own.stream()
                            .filter(_ -> items.size() == 1)
                            .flatMap(text -> text.price().stream())
                            .findFirst());
            purchases.add(new Purchase(
                    PurchaseKind.ORDER,
                    price,
                    price.equals(order.price()) ? Source.ORDERS : Source.TEXTS,
                    List.of(new Part(order.id(), order.title(), Optional.empty(), true, "", List.of(), "")),
                    String.join(" ", order.title(), order.seller(), order.reference())));
        }
    }
}
