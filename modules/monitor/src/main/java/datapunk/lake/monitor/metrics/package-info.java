/** The Micrometer registry and what it measures. */
@NullMarked
package datapunk.lake.monitor.metrics;

import org.jspecify.annotations.NullMarked;
