/** The calls of the {@code cluster} module. */
@NullMarked
package datapunk.lake.bus.cluster;

import org.jspecify.annotations.NullMarked;
