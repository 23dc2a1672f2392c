/** The tracing API of all modules. {@code monitor} records and exports the traces. */
@NullMarked
package datapunk.lake.bus.trace;

import org.jspecify.annotations.NullMarked;
