/** Writes and reads the log files. */
@NullMarked
package datapunk.lake.monitor.logs;

import org.jspecify.annotations.NullMarked;
