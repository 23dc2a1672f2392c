/** Rewrites the kept files that contain deleted data, so that only the rest of each file stays. */
@NullMarked
package datapunk.lake.ingest.rewrite;

import org.jspecify.annotations.NullMarked;
