/** Shards for benchmarks, and the measurements on them. */
@NullMarked
package datapunk.lake.bench.shards;

import org.jspecify.annotations.NullMarked;
