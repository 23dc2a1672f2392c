/** Calls that hide, delete or list many selected items at once. */
@NullMarked
package datapunk.lake.bus.store.selection;

import org.jspecify.annotations.NullMarked;
