/**
 * Steps, sleep and workouts.
 *
 * <p>Tests {@code docs/using/health.md}.
 */
@NullMarked
package datapunk.lake.acceptance.health;

import org.jspecify.annotations.NullMarked;
