/** Prepares raw points for the timeline: removes outliers and evens out the sampling rate. */
@NullMarked
package datapunk.lake.timeline.clean;

import org.jspecify.annotations.NullMarked;
