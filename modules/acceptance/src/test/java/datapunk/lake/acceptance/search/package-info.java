/**
 * Search by words and by meaning, and its models.
 *
 * <p>Tests {@code docs/using/search.md}.
 */
@NullMarked
package datapunk.lake.acceptance.search;

import org.jspecify.annotations.NullMarked;
