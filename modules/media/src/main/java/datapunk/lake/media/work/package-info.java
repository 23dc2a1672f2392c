/** The background work: scanning imports, copying media out of archives, and cleaning up. */
@NullMarked
package datapunk.lake.media.work;

import org.jspecify.annotations.NullMarked;
