/** Collects the small files of an import, so that many of them share one transaction. */
@NullMarked
package datapunk.lake.ingest.group;

import org.jspecify.annotations.NullMarked;
