/** Keeps removed items out of later imports and live messages. */
@NullMarked
package datapunk.lake.store.removal.arrivals;

import org.jspecify.annotations.NullMarked;
