package datapunk.lake.formats.booking;

import static datapunk.lake.formats.booking.MarkupValues.readText;

import datapunk.lake.formats.Sink;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the orders of schema.org. Only the properties named here are stored, and so no address or payment method. */
final class Orders {
    private Orders() {}

    /** Reads a thing if it is an order. A parcel passes its goods on to its order, which must be read after it. */
    static Optional<Booking> read(Thing thing, Sink sink) {
        for (Thing order : thing.listNested("partOfOrder")) {
            thing.listValues("itemShipped").forEach(item -> order.add("itemShipped", item));
        }
        if (!thing.listTypes().contains("order")) {
            return Optional.empty();
        }
        var order = new Booking(Optional.empty(), thing.getBudget());
        order.reference = readText(thing, "orderNumber", "confirmationNumber", "identifier");
        order.isCancelled = MarkupValues.isCancelled(thing, "orderStatus");
        order.start = StatedTime.parse(thing.getText("orderDate"));
        order.price = MarkupValues.readPrice(thing, sink)
                .or(() -> MarkupValues.readPrice(thing.getThing("partOfInvoice"), sink));
        order.seller = PlainText.findFirst(
                readText(thing, "merchant", "seller", "broker"), readText(thing.getThing("acceptedOffer"), "seller"));
        order.leg = PlainText.normalize(order.seller);
        String[] goods = listGoods(thing);
        order.title = PlainText.clean(PlainText.join(", ", goods));
        order.text = PlainText.join(
                "\n", order.title.endsWith("…") ? PlainText.join("\n", goods) : "", order.seller, order.reference);
        return Optional.of(order).filter(_ -> !order.reference.isEmpty() || order.price.isPresent());
    }

    private static String[] listGoods(Thing order) {
        return order.listThings("acceptedOffer", "orderedItem", "itemOffered", "itemShipped").stream()
                .flatMap(line -> {
                    List<Thing> goods = line.listThings("itemOffered", "orderedItem");
                    return goods.isEmpty() ? Stream.of(line) : goods.stream();
                })
                .map(item -> readText(item, "name"))
                .toArray(String[]::new);
    }
}
