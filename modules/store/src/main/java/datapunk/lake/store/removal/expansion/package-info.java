/** Finds everything that goes with an item. It changes nothing, so previews and actions share it. */
@NullMarked
package datapunk.lake.store.removal.expansion;

import org.jspecify.annotations.NullMarked;
