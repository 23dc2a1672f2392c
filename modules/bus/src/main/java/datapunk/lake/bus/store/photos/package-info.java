/** Calls of {@code store} about the files that make up a photo. */
@NullMarked
package datapunk.lake.bus.store.photos;

import org.jspecify.annotations.NullMarked;
