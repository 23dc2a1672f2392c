package datapunk.lake.bus.store;

import datapunk.lake.bus.json.JsonField;
import datapunk.lake.model.ObservationKind;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a booking or a purchase has besides its title. A text that it does not state is empty.
 *
 * @param localStart as its sender wrote it, such as {@code 2027-03-04T20:15}, or only a date
 * @param amount an exact decimal with a point and without a sign
 */
public record OrderDetails(
        @JsonField(omitEmpty = true) String bookingType,
        @JsonField(omitEmpty = true) String localStart,
        @JsonField(omitEmpty = true) String localEnd,
        @JsonField(omitEmpty = true) String reference,
        @JsonField(omitEmpty = true) String amount,
        @JsonField(omitEmpty = true) String currency) {
    private static final OrderDetails NONE = new OrderDetails("", "", "", "", "", "");

    /** Whether the records of a kind have such details. */
    public static boolean existFor(ObservationKind kind) {
        return kind == ObservationKind.BOOKING || kind == ObservationKind.PURCHASE;
    }

    /** Reads the attributes of a record, or the same fields of a response. Empty if they have none of these. */
    public static Optional<OrderDetails> read(Function<String, @Nullable Object> fields) {
        UnaryOperator<String> text = name -> fields.apply(name) instanceof String value ? value : "";
        var details = new OrderDetails(
                text.apply("bookingType"),
                text.apply("localStart"),
                text.apply("localEnd"),
                text.apply("reference"),
                text.apply("amount"),
                text.apply("currency"));
        return Optional.of(details).filter(found -> !found.equals(NONE));
    }

    /** Finds the offset at which an instant in UTC milliseconds has the time that the booking states. */
    public Optional<ZoneId> findOffset(long start) {
        try {
            long written = LocalDateTime.parse(localStart).toEpochSecond(ZoneOffset.UTC);
            return Optional.of(ZoneOffset.ofTotalSeconds(Math.toIntExact(written - Math.floorDiv(start, 60_000) * 60)));
        } catch (DateTimeException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    /** Formats its type and price for a terminal, such as {@code flight 240.00 EUR}. */
    public String format() {
        return String.join(" ", bookingType, amount, currency).strip();
    }
}
