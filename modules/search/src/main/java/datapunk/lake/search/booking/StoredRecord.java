package datapunk.lake.search.booking;

import datapunk.lake.bus.store.ItemId;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** The row of a booking or purchase. */
record StoredRecord(ItemId id, String feed, String title, JsonObject attributes) {
    String readText(String name) {
        return attributes.getValue(name) instanceof String text ? text : "";
    }

    Optional<Price> readPrice() {
        return Price.parse(attributes.getValue("amount"), attributes.getValue("currency"))
                .map(Price::abs);
    }

    boolean isCancelled() {
        return readText("status").equals("cancelled");
    }
}
