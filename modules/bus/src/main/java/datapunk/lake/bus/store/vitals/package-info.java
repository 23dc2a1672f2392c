/** Queries about health data. */
@NullMarked
package datapunk.lake.bus.store.vitals;

import org.jspecify.annotations.NullMarked;
