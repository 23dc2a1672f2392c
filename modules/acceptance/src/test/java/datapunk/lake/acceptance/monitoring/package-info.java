/**
 * Metrics, traces, logs and alerts.
 *
 * <p>Tests {@code docs/operating/monitoring.md} and {@code docs/operating/alerts.md}.
 */
@NullMarked
package datapunk.lake.acceptance.monitoring;

import org.jspecify.annotations.NullMarked;
