/** Reads all records and edits of an account page by page, and imports exported edits. */
@NullMarked
package datapunk.lake.store.export;

import org.jspecify.annotations.NullMarked;
