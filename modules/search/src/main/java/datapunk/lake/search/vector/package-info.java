/** Stores embeddings and finds the nearest ones. */
@NullMarked
package datapunk.lake.search.vector;

import org.jspecify.annotations.NullMarked;
