/** Tests of the shard commands that need no server. */
@NullMarked
package datapunk.lake.app.cli.shard;

import org.jspecify.annotations.NullMarked;
