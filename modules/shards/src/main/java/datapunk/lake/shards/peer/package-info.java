/** Requests to other shards: their health, and who has a credential. */
@NullMarked
package datapunk.lake.shards.peer;

import org.jspecify.annotations.NullMarked;
