/** Finds what the sources have in their trash. */
@NullMarked
package datapunk.lake.store.removal.trash;

import org.jspecify.annotations.NullMarked;
