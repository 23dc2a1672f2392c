/** The JSON form of corrections, used by the API and the database. */
@NullMarked
package datapunk.lake.bus.store.correction;

import org.jspecify.annotations.NullMarked;
