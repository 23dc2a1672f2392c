/** What a lake has stored about its shards. */
@NullMarked
package datapunk.lake.shards.state;

import org.jspecify.annotations.NullMarked;
