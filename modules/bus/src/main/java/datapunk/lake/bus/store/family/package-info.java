/** The calls of the family map. */
@NullMarked
package datapunk.lake.bus.store.family;

import org.jspecify.annotations.NullMarked;
