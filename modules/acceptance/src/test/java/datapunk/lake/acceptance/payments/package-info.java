/**
 * Payments from bank and card statements.
 *
 * <p>Tests {@code docs/using/payments.md}.
 */
@NullMarked
package datapunk.lake.acceptance.payments;

import org.jspecify.annotations.NullMarked;
