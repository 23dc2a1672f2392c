/** Lets modules poll the database less often while nothing is committed to it. */
@NullMarked
package datapunk.lake.bus.store.idle;

import org.jspecify.annotations.NullMarked;
