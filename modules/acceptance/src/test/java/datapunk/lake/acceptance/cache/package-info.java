/**
 * The cache, its warming, and the indexes.
 *
 * <p>Tests {@code docs/operating/cache.md}.
 */
@NullMarked
package datapunk.lake.acceptance.cache;

import org.jspecify.annotations.NullMarked;
