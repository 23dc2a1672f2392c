package datapunk.lake.web.export;

import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.export.RecordColumns;
import datapunk.lake.model.export.RecordColumns.Column;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The attributes that a CSV file of payments, purchases or bookings repeats as columns, so that a spreadsheet can add them up. */
final class AmountColumns {
    private static final Column AMOUNT =
            new Column("amount", RecordColumns.Type.NUMBER, record -> readAmount((Item) record));
    private static final Column CURRENCY = createText("currency", "currency");
    private static final Column STATUS = createText("status", "status");
    private static final List<Column> PAYMENTS =
            List.of(createText("booked_on", "bookedOn"), AMOUNT, CURRENCY, STATUS, createText("account", "account"));
    private static final List<Column> PURCHASES =
            List.of(AMOUNT, CURRENCY, STATUS, createText("reference", "reference"), createText("seller", "seller"));
    private static final List<Column> BOOKINGS = Stream.concat(
                    Stream.of(
                            createText("booking_type", "bookingType"),
                            createText("local_start", "localStart"),
                            createText("local_end", "localEnd")),
                    PURCHASES.stream())
            .toList();

    private static final Pattern DECIMAL = Pattern.compile("-?\\d+(\\.\\d+)?");

    private AmountColumns() {}

    /** Lists the columns of a file with these kinds. One with all items has none. */
    static List<Column> list(Set<ObservationKind> kinds) {
        if (KindGroup.of(kinds).equals(Set.of(KindGroup.MONEY))) {
            return kinds.contains(ObservationKind.PAYMENT) ? PAYMENTS : PURCHASES;
        }
        return kinds.equals(Set.of(ObservationKind.BOOKING)) ? BOOKINGS : List.of();
    }

    private static Column createText(String name, String attribute) {
        return new Column(name, RecordColumns.Type.TEXT, record -> read((Item) record, attribute));
    }

    private static @Nullable BigDecimal readAmount(Item item) {
        String amount = read(item, "amount");
        return amount != null && DECIMAL.matcher(amount).matches() ? new BigDecimal(amount) : null;
    }

    private static @Nullable String read(Item item, String attribute) {
        return new JsonObject(item.attributes()).getValue(attribute) instanceof String text ? text : null;
    }
}
