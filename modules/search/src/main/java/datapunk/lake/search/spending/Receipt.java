package datapunk.lake.search.spending;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.payment.BookedPayment;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Set;
import java.util.UUID;

/**
 * An order, booking or email that may explain a payment.
 *
 * @param id that of its first record
 * @param group the data that a caller must be allowed to read
 * @param time when it was ordered or sent, in UTC milliseconds
 * @param emails those that it came from
 */
record Receipt(
        ItemId id,
        ObservationKind kind,
        KindGroup group,
        String title,
        String seller,
        String reference,
        long time,
        Set<UUID> emails) {

    /** A receipt is at most this many days older than its payment. */
    static final int MAX_DAYS = 14;

    /** The time of one whose day is unknown, which is long before any payment. */
    static final long UNDATED = ItemId.FIRST_TIME;

    LocalDate findDay(ZoneId zone) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
    }

    /** Whether it is from the days before a payment, whose text has a word of its seller or its reference. */
    boolean explains(BookedPayment payment, ZoneId zone) {
        return time >= findEarliest(payment, zone)
                && time <= findLatest(payment, zone)
                && MerchantNames.mentions(joinText(payment), seller, reference);
    }

    /** The earliest time of a receipt for a payment. */
    static long findEarliest(BookedPayment payment, ZoneId zone) {
        return findStart(payment.storedDay().minusDays(MAX_DAYS), zone);
    }

    /** The latest time of a receipt for a payment. An instant near midnight has two days, depending on the zone. */
    static long findLatest(BookedPayment payment, ZoneId zone) {
        return Math.max(
                findStart(payment.storedDay().plusDays(1), zone) - 1,
                payment.id().time() + (payment.timing() == BookedPayment.Timing.DAY ? Fix.DAY : Fix.DAY / 24));
    }

    /** The text in which a payment may name its receipt. */
    static String joinText(BookedPayment payment) {
        return payment.counterparty() + " " + payment.purpose();
    }

    private static long findStart(LocalDate day, ZoneId zone) {
        return day.atStartOfDay(zone).toInstant().toEpochMilli();
    }
}
