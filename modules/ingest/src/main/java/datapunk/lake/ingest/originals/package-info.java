/** Moves uploaded files to their store, and deletes those that no import needs. */
@NullMarked
package datapunk.lake.ingest.originals;

import org.jspecify.annotations.NullMarked;
