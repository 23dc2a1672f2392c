/** Calls of the {@code media} module. */
@NullMarked
package datapunk.lake.bus.media;

import org.jspecify.annotations.NullMarked;
