package datapunk.lake.formats.booking;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.StatedPrice;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the values that reservations and orders have in common. */
final class MarkupValues {
    private MarkupValues() {}

    /** Returns the first of these properties that has a text to store, or an empty one. */
    static String readText(Thing thing, String... names) {
        return Stream.of(names)
                .map(name -> PlainText.clean(thing.getText(name)))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Whether a status says so, as a text, a link or a thing. */
    static boolean isCancelled(Thing thing, String property) {
        Thing status = thing.getThing(property);
        return (status.getText("name", "@value", "@id") + status.listTypes())
                .toLowerCase(Locale.ROOT)
                .contains("cancel");
    }

    /** Reads the thing's own price, which is a text or a {@code PriceSpecification}. */
    static Optional<StatedPrice> readPrice(Thing thing, Sink sink) {
        String currency = readText(thing, "priceCurrency");
        return thing.listThings("totalPrice", "price", "totalPaymentDue", "priceSpecification").stream()
                // The price of a delivery or of a fee is not the total.
                .filter(price -> price.listTypes().stream().noneMatch(type -> type.contains("charge")))
                .flatMap(price -> StatedPrice.parse(
                        readText(price, "price", "value", "@value", "name"),
                        PlainText.findFirst(readText(price, "priceCurrency", "currency"), currency),
                        sink)
                        .stream())
                .findFirst();
    }
}
