/** Hides, deletes and restores single items. */
@NullMarked
package datapunk.lake.store.removal;

import org.jspecify.annotations.NullMarked;
