/** Erases what deleted data has left in rejected records, quarantined messages and names of towns. */
@NullMarked
package datapunk.lake.store.removal.traces;

import org.jspecify.annotations.NullMarked;
