/** The strategies that choose the shard of a new account. They are immutable and do no I/O. */
@NullMarked
package datapunk.lake.shards.placement;

import org.jspecify.annotations.NullMarked;
