/** The commands that join lakes as shards and decide where new accounts go. */
@NullMarked
package datapunk.lake.app.cli.shard;

import org.jspecify.annotations.NullMarked;
