/** Lets modules poll and wake up less often while the lake is idle. */
@NullMarked
package datapunk.lake.bus.store.idle;

import org.jspecify.annotations.NullMarked;
