package datapunk.lake.web.export;

import datapunk.lake.model.Item;
import datapunk.lake.web.export.RecordColumns.Column;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The attributes that a CSV file of payments repeats as columns, so that a spreadsheet can add them up. */
final class PaymentColumns {
    static final List<Column> ALL = List.of(
            createText("booked_on", "bookedOn"),
            new Column("amount", RecordColumns.Type.NUMBER, record -> readAmount((Item) record)),
            createText("currency", "currency"),
            createText("status", "status"),
            createText("account", "account"));

    private static final Pattern DECIMAL = Pattern.compile("-?\\d+(\\.\\d+)?");

    private PaymentColumns() {}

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
