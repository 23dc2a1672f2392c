/** The commands for geofences and the family map. */
@NullMarked
package datapunk.lake.app.cli.geofences;

import org.jspecify.annotations.NullMarked;
