/** Reads Netflix's two lists of what was watched. */
@NullMarked
package datapunk.lake.formats.netflix;

import org.jspecify.annotations.NullMarked;
