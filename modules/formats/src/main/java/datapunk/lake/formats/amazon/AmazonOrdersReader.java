package datapunk.lake.formats.amazon;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.StatedPrice;
import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.csv.CsvTimestamp;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads {@code Retail.OrderHistory.N.csv}, and {@code Order History.csv}, which has replaced it. Each row is one item. */
public final class AmazonOrdersReader implements FormatReader {
    private static final Feed FEED = new Feed("amazon", Feed.Precision.SECOND, false);
    private static final String ORDER = "Order ID";
    private static final String DATE = "Order Date";
    private static final String NAME = "Product Name";
    private static final String ASIN = "ASIN";
    private static final String[] TOTAL = {"Total Owed", "Total Amount"};

    /** The other columns have addresses, cards and the names of other people, or repeat the sums of a shipment. */
    private static final List<String> KEPT = List.of(
            ASIN,
            "Website",
            "Quantity",
            "Original Quantity",
            "Unit Price",
            "Unit Price Tax",
            "Shipping Charge",
            "Total Discounts",
            "Product Condition",
            "Order Status",
            "Ship Date");

    @Override
    public String format() {
        return "amazon-orders";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Amazon orders",
                "Amazon, “Request your data”, “Your Orders”; the file is Order History.csv or Retail.OrderHistory.1.csv",
                "each item with its time, name, price and order number",
                "cancelled items, addresses, payment methods, tracking numbers and gift messages");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        CsvHead table = CsvHead.of(head).belowTitle();
        return table.has(ORDER, DATE, NAME)
                        && Stream.of(TOTAL).anyMatch(table::has)
                        && (table.has(ASIN) || table.has("Total Owed") || table.has("Website"))
                ? CERTAIN
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumnsBelowTitle();
        Map<String, Integer> occurrences = new HashMap<>();
        var time = new CsvTimestamp(CsvTimestamp.Order.MONTH_DAY_YEAR);
        while (table.next()) {
            sink.count("rows");
            String total = readCell(table, TOTAL);
            Optional<StatedPrice> price = StatedPrice.parse(total, readCell(table, "Currency"), sink);
            if (table.size() != table.columns().size()) {
                reject(table, "value-invalid", "", sink);
            } else if (readCell(table, "Order Status").toLowerCase(Locale.ROOT).startsWith("cancel")) {
                sink.count("cancelled_items");
                sink.assumed("Cancelled items were left out.");
            } else if (!time.parse(CsvCell.of(readCell(table, DATE)))) {
                reject(table, readCell(table, DATE).isEmpty() ? "time-missing" : "time-invalid", DATE, sink);
            } else if (price.isEmpty() && !total.isEmpty()) {
                reject(table, "value-invalid", table.columns().get(table.column(TOTAL)), sink);
            } else {
                String asin = readCell(table, ASIN);
                String item = ItemRecord.key(readCell(table, ORDER), asin.isEmpty() ? readCell(table, NAME) : asin);
                sink.record(ItemRecord.of(FEED, ObservationKind.PURCHASE, table.position())
                        .key(item, occurrences.merge(item, 1, Integer::sum))
                        // Only some exports have milliseconds, and the time is part of the key.
                        .at(time.millis() - Math.floorMod(time.millis(), 1000))
                        .title(readCell(table, NAME))
                        .body(readCell(table, ORDER))
                        .attributes(writeAttributes(table, price))
                        .build());
            }
        }
    }

    private static @Nullable String writeAttributes(CsvTable table, Optional<StatedPrice> price) {
        var attributes = new AttributesBuilder();
        price.ifPresent(known -> known.addTo(attributes));
        String order = readCell(table, ORDER);
        attributes.put("reference", order);
        String site = readCell(table, "Website");
        attributes.put("seller", site.toLowerCase(Locale.ROOT).startsWith("amazon") ? site : "Amazon");
        String parcel = readCell(table, "Carrier Name & Tracking Number");
        String shipment = ItemRecord.key(order, parcel.isEmpty() ? readCell(table, "Ship Date") : parcel);
        attributes.put("shipment", "s" + new Sha256().add(shipment).hex().substring(0, 12));
        KEPT.stream()
                .filter(name -> !readCell(table, name).isEmpty())
                .forEach(name -> attributes.put(name, readCell(table, name)));
        return attributes.build();
    }

    /** The row itself has addresses, so only what identifies it is kept. */
    private static void reject(CsvTable table, String reason, String field, Sink sink) {
        String order = readCell(table, ORDER);
        sink.reject(reason, field, table.position(), order.matches("[\\w-]{1,40}") ? order : "");
    }

    private static String readCell(CsvTable table, String... names) {
        int column = table.column(names);
        String text = column < 0 ? "" : table.get(column).strip();
        if (text.length() > 1 && text.startsWith("'") && text.endsWith("'")) {
            return text.substring(1, text.length() - 1);
        }
        return text.equalsIgnoreCase("Not Available") || text.equalsIgnoreCase("Not Applicable") ? "" : text;
    }
}
