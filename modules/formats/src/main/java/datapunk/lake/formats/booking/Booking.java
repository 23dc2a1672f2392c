package datapunk.lake.formats.booking;

import datapunk.lake.formats.bank.StatedPrice;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.model.Shape;
import java.util.Optional;

/** A booking or an order, while a reader collects it. Its texts are clean, and empty where they are unknown. */
final class Booking {
    /** What one costs the budget of its item. Storing it takes far longer than reading it. */
    private static final int COST_BYTES = 64 << 10;

    /** Empty for an order. */
    final Optional<BookingType> type;

    String reference = "";
    boolean isCancelled;
    Optional<StatedTime> start = Optional.empty();
    Optional<StatedTime> end = Optional.empty();
    Optional<StatedTime> ordered = Optional.empty();
    Optional<StatedPrice> price = Optional.empty();
    Optional<Shape> position = Optional.empty();
    String title = "";
    String text = "";
    String seller = "";
    String venue = "";
    String from = "";
    String to = "";
    String town = "";
    String country = "";

    /** What tells it from the others with its reference: the number of a flight, a venue, or the seller of an order. */
    String leg = "";

    /** What identifies the Wallet pass that it is from, if any. */
    String pass = "";

    Booking(Optional<BookingType> type, ItemBudget budget) {
        budget.spend(COST_BYTES);
        this.type = type;
    }

    /** Sets the position, unless the degrees are missing or impossible. */
    void locate(Thing coordinates) {
        position = position.or(() -> readPosition(coordinates));
    }

    static Optional<Shape> readPosition(Thing coordinates) {
        double lat = readDegrees(coordinates.getText("latitude"));
        double lon = readDegrees(coordinates.getText("longitude"));
        boolean isValid = Math.abs(lat) <= 90 && Math.abs(lon) <= 180 && (lat != 0 || lon != 0);
        return isValid ? Optional.of(Shape.point(lon, lat)) : Optional.empty();
    }

    private static double readDegrees(String text) {
        return text.matches("[-+]?\\d{1,3}([.,]\\d{1,30})?") ? Double.parseDouble(text.replace(',', '.')) : Double.NaN;
    }

    /** Sets the leg of a ride to the digits of its number, so that LH 0489 and 489 agree, or else to its stops. */
    void identifyRide(String number) {
        String digits = number.replaceFirst("^\\s*(\\p{L}\\d|\\d\\p{L})(?=\\s*\\d)", "")
                .replaceAll("\\D", "")
                .replaceFirst("^0+", "");
        leg = digits.isEmpty() ? PlainText.normalize(from + to) : digits;
    }
}
