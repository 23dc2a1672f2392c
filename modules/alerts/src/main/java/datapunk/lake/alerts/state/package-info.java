/** Stores alerts, and decides when they fire and resolve. */
@NullMarked
package datapunk.lake.alerts.state;

import org.jspecify.annotations.NullMarked;
