package datapunk.lake.search.booking;

import datapunk.lake.bus.store.ItemId;
import java.util.Optional;

/**
 * A purchase: a whole order from an email, or one item of an order from Amazon. Texts that are not known are empty.
 *
 * @param id its time is that of the order, or {@link ItemId#NO_TIME}
 * @param title the goods
 * @param shipment is equal for the items of an order that were shipped together
 * @param email the ID of the email that it came from
 */
public record Order(
        ItemId id,
        String title,
        String reference,
        boolean isCancelled,
        Optional<Price> price,
        String seller,
        String shipment,
        Optional<ItemId> email) {

    static Order read(StoredRecord record) {
        return new Order(
                record.id(),
                record.title(),
                record.readText("reference"),
                record.isCancelled(),
                record.readPrice(),
                record.readText("seller"),
                record.readText("shipment"),
                ItemId.parse(record.readText("email")));
    }
}
