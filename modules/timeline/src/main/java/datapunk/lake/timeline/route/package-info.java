/** The geometry of travel: the points between two stays as a line in time. */
@NullMarked
package datapunk.lake.timeline.route;

import org.jspecify.annotations.NullMarked;
