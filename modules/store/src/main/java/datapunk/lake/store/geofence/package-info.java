/** Geofences, the devices inside them, and past visits. */
@NullMarked
package datapunk.lake.store.geofence;

import org.jspecify.annotations.NullMarked;
