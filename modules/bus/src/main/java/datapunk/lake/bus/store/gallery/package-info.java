/** Queries about photos and videos. */
@NullMarked
package datapunk.lake.bus.store.gallery;

import org.jspecify.annotations.NullMarked;
