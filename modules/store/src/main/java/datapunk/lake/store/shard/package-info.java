/** The list of shards and the directory of accounts. */
@NullMarked
package datapunk.lake.store.shard;

import org.jspecify.annotations.NullMarked;
