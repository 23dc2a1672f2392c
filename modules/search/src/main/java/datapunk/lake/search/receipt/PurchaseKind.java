package datapunk.lake.search.receipt;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.kind.KindGroup;
import java.util.Optional;
import java.util.stream.Stream;

/** What was booked or ordered. The codes are the values of the condition {@code kind}. */
public enum PurchaseKind {
    /** Any place to stay. */
    HOTEL,
    FLIGHT,
    TRAIN,
    BUS,
    /** A rental car. */
    CAR,
    EVENT,
    RESTAURANT,
    /** Goods, and whatever else is no booking. */
    ORDER,
    /** In a question, all bookings. Of a record, a booking of none of the other kinds. */
    BOOKING;

    /** Finds the kind with a code. */
    public static Optional<PurchaseKind> parse(String code) {
        return Stream.of(values())
                .filter(kind -> RecordJson.toCode(kind).equals(code))
                .findFirst();
    }

    /** Whether a question about this kind includes the records of another. */
    public boolean includes(PurchaseKind other) {
        return this == other || (this == BOOKING && other != ORDER);
    }

    /** Whether it leads from one place to another. */
    public boolean isJourney() {
        return this == FLIGHT || this == TRAIN || this == BUS;
    }

    /** Returns the data that a caller must be allowed to read. */
    public KindGroup findGroup() {
        return this == ORDER ? KindGroup.MONEY : KindGroup.BOOKINGS;
    }
}
