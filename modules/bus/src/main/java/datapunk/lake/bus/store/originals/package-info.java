/** Calls of {@code store} about uploaded files. */
@NullMarked
package datapunk.lake.bus.store.originals;

import org.jspecify.annotations.NullMarked;
