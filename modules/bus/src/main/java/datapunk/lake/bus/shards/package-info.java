/** The calls and topics of {@code shards}. */
@NullMarked
package datapunk.lake.bus.shards;

import org.jspecify.annotations.NullMarked;
