/** Runs a search on a snapshot of the index. */
@NullMarked
package datapunk.lake.search.query;

import org.jspecify.annotations.NullMarked;
