/** What has to exist before Vert.x starts. */
@NullMarked
package datapunk.lake.monitor.telemetry;

import org.jspecify.annotations.NullMarked;
