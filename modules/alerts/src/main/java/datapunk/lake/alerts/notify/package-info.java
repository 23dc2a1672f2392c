/** Delivers notifications to a webhook, ntfy and email. */
@NullMarked
package datapunk.lake.alerts.notify;

import org.jspecify.annotations.NullMarked;
