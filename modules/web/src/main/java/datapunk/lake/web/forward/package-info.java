/** Sends requests on to the shard that has their credential. */
@NullMarked
package datapunk.lake.web.forward;

import org.jspecify.annotations.NullMarked;
