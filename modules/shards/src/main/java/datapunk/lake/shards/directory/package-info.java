/** Administration: which lakes are shards, and which shard has each member. It runs on virtual threads. */
@NullMarked
package datapunk.lake.shards.directory;

import org.jspecify.annotations.NullMarked;
