/** The calls that find names for places. */
@NullMarked
package datapunk.lake.bus.store.place;

import org.jspecify.annotations.NullMarked;
