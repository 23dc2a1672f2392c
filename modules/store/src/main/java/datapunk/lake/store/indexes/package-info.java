/** Checks and rebuilds the indexes that the store keeps in its own tables: the map index and the provenance bitmaps. */
@NullMarked
package datapunk.lake.store.indexes;

import org.jspecify.annotations.NullMarked;
