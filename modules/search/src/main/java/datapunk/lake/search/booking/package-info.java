/** Reads bookings and orders with the fields that answers and receipts need. */
@NullMarked
package datapunk.lake.search.booking;

import org.jspecify.annotations.NullMarked;
