package datapunk.lake.formats.amazon;

import static datapunk.lake.formats.booking.StoredFields.list;
import static datapunk.lake.formats.booking.StoredFields.readSample;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AmazonOrdersReaderTest {
    private static final String OLDER = """
            "Order ID","Order Date","Currency","Total Owed","ASIN","Order Status","Shipping Address","Product Name"
            "302-1234567-7654321","03/02/2024 09:15:07 UTC","EUR","29.99","B0KETTLE01","Closed","Hafenweg 3","Kettle"
            """;

    @Test
    void eachItemIsAPurchaseWithItsShipment() throws IOException {
        CollectingSink sink = CollectingSink.of(new AmazonOrdersReader(), readSample("amazon-orders.csv"));
        assertEquals(
                List.of(
                        "Kettle, 1.7 l|29.99|EUR",
                        "Water filter|14.99|EUR",
                        "Water filter|14.99|EUR",
                        "Laptop|1200.00|EUR"),
                list(sink.items(), "title", "amount", "currency"));
        List<String> shipments = list(sink.items(), "shipment");
        assertEquals(
                List.of(0, 0, 2, 3), shipments.stream().map(shipments::indexOf).toList());
        assertEquals(4, sink.items().stream().map(ItemRecord::id).distinct().count());
        assertEquals(1, sink.counted("cancelled_items"));
        Stream.of("Hafenweg", "6890", "0034", "birthday")
                .forEach(text -> assertFalse(sink.records.toString().contains(text), text));
    }

    @Test
    void bothLayoutsGiveAnItemTheSameKeyAndTime() throws IOException {
        ItemRecord newer = CollectingSink.of(new AmazonOrdersReader(), readSample("amazon-orders.csv"))
                .items()
                .getFirst();
        ItemRecord older = CollectingSink.of(new AmazonOrdersReader(), OLDER).only(ObservationKind.PURCHASE);
        assertEquals(List.of(newer.id(), newer.span()), List.of(older.id(), older.span()));
    }

    @Test
    void aRejectedRowKeepsOnlyItsOrderNumber() {
        CollectingSink sink = CollectingSink.of(new AmazonOrdersReader(), OLDER.replace("29.99", "free"));
        assertEquals(List.of("302-1234567-7654321"), sink.fragments());
    }
}
