/** The calls about deleted periods, and the choices and reports that all deletions share. */
@NullMarked
package datapunk.lake.bus.store.removal.deletion;

import org.jspecify.annotations.NullMarked;
