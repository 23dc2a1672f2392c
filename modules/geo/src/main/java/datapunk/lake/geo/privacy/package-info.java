/** Removes privacy zones from the routes that a share link shows. */
@NullMarked
package datapunk.lake.geo.privacy;

import org.jspecify.annotations.NullMarked;
