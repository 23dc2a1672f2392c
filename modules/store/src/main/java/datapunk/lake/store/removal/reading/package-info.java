/** Removes what a reading has reported, or one kind of it. */
@NullMarked
package datapunk.lake.store.removal.reading;

import org.jspecify.annotations.NullMarked;
