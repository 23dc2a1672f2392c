/** The calls with which {@code shards} keeps its state in the store. */
@NullMarked
package datapunk.lake.bus.store.shard;

import org.jspecify.annotations.NullMarked;
