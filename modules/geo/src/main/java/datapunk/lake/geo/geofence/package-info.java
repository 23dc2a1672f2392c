/** The shapes of geofences, and the detection of crossings. It has no I/O and no clock. */
@NullMarked
package datapunk.lake.geo.geofence;

import org.jspecify.annotations.NullMarked;
