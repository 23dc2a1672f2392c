/** Records traces for the Traces page, and exports them. */
@NullMarked
package datapunk.lake.monitor.traces;

import org.jspecify.annotations.NullMarked;
