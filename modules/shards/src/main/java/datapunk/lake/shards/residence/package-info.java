/** Keeps each account writable on at most one shard, whatever has crashed or was restored. */
@NullMarked
package datapunk.lake.shards.residence;

import org.jspecify.annotations.NullMarked;
