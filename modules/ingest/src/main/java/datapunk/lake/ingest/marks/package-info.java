/** Keeps records hidden or deleted when read options or a renamed contact change their IDs or times. */
@NullMarked
package datapunk.lake.ingest.marks;

import org.jspecify.annotations.NullMarked;
