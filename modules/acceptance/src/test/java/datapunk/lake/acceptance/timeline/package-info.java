/**
 * Stays, moves, travel modes and the names of places.
 *
 * <p>Tests {@code docs/using/timeline.md} and {@code docs/using/places.md}.
 */
@NullMarked
package datapunk.lake.acceptance.timeline;

import org.jspecify.annotations.NullMarked;
