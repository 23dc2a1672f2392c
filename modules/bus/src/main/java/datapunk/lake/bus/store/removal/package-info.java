/** Hiding and deleting items, selections and periods. */
@NullMarked
package datapunk.lake.bus.store.removal;

import org.jspecify.annotations.NullMarked;
