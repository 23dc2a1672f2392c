/**
 * Exports, and their import into another lake.
 *
 * <p>Tests {@code docs/using/export.md}.
 */
@NullMarked
package datapunk.lake.acceptance.export;

import org.jspecify.annotations.NullMarked;
