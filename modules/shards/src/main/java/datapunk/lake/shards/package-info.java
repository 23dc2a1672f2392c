/** Places accounts on shards, keeps their directory and watches the other shards. */
@NullMarked
package datapunk.lake.shards;

import org.jspecify.annotations.NullMarked;
