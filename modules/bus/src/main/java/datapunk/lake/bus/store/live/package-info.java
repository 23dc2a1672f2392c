/** Calls of {@code store} about devices that send live, and about what they have sent. */
@NullMarked
package datapunk.lake.bus.store.live;

import org.jspecify.annotations.NullMarked;
