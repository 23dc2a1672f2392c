/** The routes of geofences and of the family map. */
@NullMarked
package datapunk.lake.web.geofence;

import org.jspecify.annotations.NullMarked;
