/**
 * Geofences, their events and their history.
 *
 * <p>Tests {@code docs/using/geofences.md}.
 */
@NullMarked
package datapunk.lake.acceptance.geofences;

import org.jspecify.annotations.NullMarked;
