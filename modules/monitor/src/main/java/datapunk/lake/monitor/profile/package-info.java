/** Records and summarises profiles with Java Flight Recorder. */
@NullMarked
package datapunk.lake.monitor.profile;

import org.jspecify.annotations.NullMarked;
