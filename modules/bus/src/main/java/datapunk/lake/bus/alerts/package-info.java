/** The calls of {@code alerts}. */
@NullMarked
package datapunk.lake.bus.alerts;

import org.jspecify.annotations.NullMarked;
