/** Interprets the activities that sources report, before the timeline uses them. */
@NullMarked
package datapunk.lake.timeline.source;

import org.jspecify.annotations.NullMarked;
