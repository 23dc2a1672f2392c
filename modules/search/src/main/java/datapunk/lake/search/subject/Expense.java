package datapunk.lake.search.subject;

import datapunk.lake.search.booking.Price;
import datapunk.lake.search.payment.BookedPayment;
import java.time.LocalDate;

/**
 * A booked debit that is no transfer.
 *
 * @param day the local day on which it was paid, or else its booking day. Periods go by this day
 * @param start UTC milliseconds; the start of its day if it has no time
 * @param net what it cost after its refunds, without a sign; zero if all was refunded
 * @param site {@link Site#UNKNOWN} if it has no place, or the caller may not read places
 * @param siteDay the day on which the user was there, up to five days before a booking day. Trips go by this day, and
 *     have only expenses with a site
 */
public record Expense(BookedPayment payment, LocalDate day, long start, Price net, Site site, LocalDate siteDay) {
    /** Whether its time of day is known. */
    public boolean hasTime() {
        return payment.timing() != BookedPayment.Timing.DAY;
    }

    /** Whether its time says when the user was at its site. It does not for a hotel that was paid in advance. */
    public boolean hasTimeAtSite() {
        return hasTime() && siteDay.equals(day);
    }

    /** Whether it has a place, town or country. */
    public boolean hasSite() {
        return !site.equals(Site.UNKNOWN);
    }
}
