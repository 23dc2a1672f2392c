package datapunk.lake.search.booking;

import datapunk.lake.bus.store.ItemId;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The version of a booking that counts. Texts that are not known are empty.
 *
 * @param id its time is that of its start, or {@link ItemId#NO_TIME}
 * @param type such as {@code flight} or {@code lodging}
 * @param localStart as written, such as {@code 2027-03-04T20:15}, or only the day
 * @param price what its markup states, so the legs of one reference may repeat it
 * @param town of the venue or the destination, as written
 * @param email the ID of the email that it came from
 */
public record Booking(
        ItemId id,
        String title,
        String type,
        String reference,
        boolean isCancelled,
        String localStart,
        String localEnd,
        Optional<Price> price,
        String seller,
        String venue,
        String from,
        String to,
        String town,
        String country,
        Optional<LocalDate> orderedOn,
        Optional<ItemId> email) {

    static Booking read(StoredRecord record) {
        return new Booking(
                record.id(),
                record.title(),
                record.readText("bookingType"),
                record.readText("reference"),
                record.isCancelled(),
                record.readText("localStart"),
                record.readText("localEnd"),
                record.readPrice(),
                record.readText("seller"),
                record.readText("venue"),
                record.readText("from"),
                record.readText("to"),
                record.readText("town"),
                record.readText("country"),
                parseDay(record.readText("orderedOn")),
                ItemId.parse(record.readText("email")));
    }

    /** Finds the day on which it starts: as written, or else in a zone. */
    public Optional<LocalDate> findFirstDay(ZoneId zone) {
        return parseDay(localStart)
                .or(() -> id.hasTime()
                        ? Optional.of(LocalDate.ofInstant(Instant.ofEpochMilli(id.time()), zone))
                        : Optional.empty());
    }

    /** Finds the day on which it ends, which is its first if no later one is stated. */
    public Optional<LocalDate> findLastDay(ZoneId zone) {
        return findFirstDay(zone)
                .map(first -> parseDay(localEnd).filter(first::isBefore).orElse(first));
    }

    /** Reads the day with which a text begins. */
    private static Optional<LocalDate> parseDay(String text) {
        try {
            return text.length() < 10 ? Optional.empty() : Optional.of(LocalDate.parse(text.substring(0, 10)));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
