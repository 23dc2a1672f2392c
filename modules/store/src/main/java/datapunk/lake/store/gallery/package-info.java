/** Derives the table of photos, in which each appears once with its local day and position. */
@NullMarked
package datapunk.lake.store.gallery;

import org.jspecify.annotations.NullMarked;
