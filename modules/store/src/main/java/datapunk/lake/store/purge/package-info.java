/** Removes the rows of deleted accounts. */
@NullMarked
package datapunk.lake.store.purge;

import org.jspecify.annotations.NullMarked;
