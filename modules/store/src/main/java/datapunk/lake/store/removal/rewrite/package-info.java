/** The queue of kept files that are to be rewritten without deleted data, and their exchange. */
@NullMarked
package datapunk.lake.store.removal.rewrite;

import org.jspecify.annotations.NullMarked;
