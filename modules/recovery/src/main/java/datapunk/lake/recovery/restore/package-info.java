/** Recovers the database of a past moment into a side instance. */
@NullMarked
package datapunk.lake.recovery.restore;

import org.jspecify.annotations.NullMarked;
