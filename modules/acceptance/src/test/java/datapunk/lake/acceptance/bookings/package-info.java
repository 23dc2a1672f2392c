/**
 * Bookings and orders from emails, Wallet passes and Amazon.
 *
 * <p>Tests {@code docs/using/bookings.md}.
 */
@NullMarked
package datapunk.lake.acceptance.bookings;

import org.jspecify.annotations.NullMarked;
