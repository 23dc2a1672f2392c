/** Selections of many items, and the jobs that hide, delete and restore them in batches. */
@NullMarked
package datapunk.lake.store.removal.selection;

import org.jspecify.annotations.NullMarked;
