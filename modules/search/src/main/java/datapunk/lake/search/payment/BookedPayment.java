package datapunk.lake.search.payment;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Fix;
import datapunk.lake.search.booking.Price;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * A payment that is not pending, with what is needed to link it.
 *
 * @param id its time is the stored one
 * @param price negative if the money left the account
 * @param purpose only its beginning
 * @param type the source's own word, if it has a column for it
 * @param numbers the masked numbers of the other accounts that it names
 */
public record BookedPayment(
        ItemId id,
        Timing timing,
        LocalDate bookedOn,
        String feed,
        String account,
        Price price,
        Optional<Price> original,
        String method,
        String counterparty,
        String purpose,
        String type,
        List<String> numbers) {

    /** What the stored time of a payment is. */
    public enum Timing {
        /** The midnight of a day, as if in UTC. */
        DAY,
        /** A local time, as if in UTC. */
        WALL_CLOCK,
        INSTANT
    }

    /** The day of its stored time. The local day of an instant can differ by one. */
    public LocalDate storedDay() {
        return LocalDate.ofEpochDay(Math.floorDiv(id.time(), Fix.DAY));
    }

    /** Whether it may have been paid some days earlier. */
    public boolean hasOnlyBookingDay() {
        return timing == Timing.DAY && storedDay().equals(bookedOn);
    }

    /** Whether money left the account. */
    public boolean isDebit() {
        return price.amount().signum() < 0;
    }

    /** Whether money entered the account. */
    public boolean isCredit() {
        return price.amount().signum() > 0;
    }
}
