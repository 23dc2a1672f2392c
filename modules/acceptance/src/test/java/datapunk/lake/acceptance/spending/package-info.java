/** Spending, and its links to places, trips and receipts.
 *
 * <p>Tests {@code docs/using/spending.md}.
 */
@NullMarked
package datapunk.lake.acceptance.spending;

import org.jspecify.annotations.NullMarked;
