/**
 * Shards, and moving accounts between them.
 *
 * <p>Tests {@code docs/operating/sharding.md}.
 */
@NullMarked
package datapunk.lake.acceptance.shards;

import org.jspecify.annotations.NullMarked;
