/** Reads bookings and orders from the schema.org markup in emails, and bookings from Wallet passes. */
@NullMarked
package datapunk.lake.formats.booking;

import org.jspecify.annotations.NullMarked;
