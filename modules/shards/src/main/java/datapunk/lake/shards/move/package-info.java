/** The coordinator's plans and moves. */
@NullMarked
package datapunk.lake.shards.move;

import org.jspecify.annotations.NullMarked;
