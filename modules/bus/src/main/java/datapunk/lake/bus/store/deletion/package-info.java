/** Calls of {@code store} about permanently deleting the positions of a period. */
@NullMarked
package datapunk.lake.bus.store.deletion;

import org.jspecify.annotations.NullMarked;
