/** Deletes the locations of a period. */
@NullMarked
package datapunk.lake.store.removal.period;

import org.jspecify.annotations.NullMarked;
