/** Hides, deletes and restores items. Every other way to remove data is in a package below this one. */
@NullMarked
package datapunk.lake.store.removal;

import org.jspecify.annotations.NullMarked;
