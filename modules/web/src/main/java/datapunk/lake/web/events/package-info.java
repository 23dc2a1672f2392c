/** Events on their way out: subscriptions by WebSocket and Server-Sent Events, and webhooks. */
@NullMarked
package datapunk.lake.web.events;

import org.jspecify.annotations.NullMarked;
