/** Times without a zone, and time zone abbreviations. See docs/using/timeline.md. */
@NullMarked
package datapunk.lake.formats.time;

import org.jspecify.annotations.NullMarked;
