/**
 * Corrections, notes, hidden items and deleted periods.
 *
 * <p>Tests {@code docs/using/editing.md}, {@code docs/using/hiding.md}, {@code docs/using/deleted-data.md} and {@code docs/using/selecting.md}.
 */
@NullMarked
package datapunk.lake.acceptance.editing;

import org.jspecify.annotations.NullMarked;
