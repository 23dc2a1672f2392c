/** Share links and privacy zones. */
@NullMarked
package datapunk.lake.bus.store.share;

import org.jspecify.annotations.NullMarked;
