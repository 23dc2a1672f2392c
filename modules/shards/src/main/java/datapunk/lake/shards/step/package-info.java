/** The steps of a move as its source and target run them, and how the coordinator calls them. */
@NullMarked
package datapunk.lake.shards.step;

import org.jspecify.annotations.NullMarked;
