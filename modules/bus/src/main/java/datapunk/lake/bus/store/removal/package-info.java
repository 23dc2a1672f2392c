/** Hiding and deleting single items. */
@NullMarked
package datapunk.lake.bus.store.removal;

import org.jspecify.annotations.NullMarked;
