/** The calls of the module that connects to Immich. */
@NullMarked
package datapunk.lake.bus.immich;

import org.jspecify.annotations.NullMarked;
