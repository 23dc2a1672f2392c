/** Checking and rebuilding the indexes that the store keeps in its own tables. */
@NullMarked
package datapunk.lake.bus.store.indexes;

import org.jspecify.annotations.NullMarked;
