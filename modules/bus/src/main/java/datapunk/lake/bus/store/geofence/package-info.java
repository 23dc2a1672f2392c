/** The calls about geofences, the devices inside them and past visits. */
@NullMarked
package datapunk.lake.bus.store.geofence;

import org.jspecify.annotations.NullMarked;
