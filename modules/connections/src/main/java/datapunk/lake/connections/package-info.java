/** Keeps email, calendars and contacts current by syncing them from their servers. */
@NullMarked
package datapunk.lake.connections;

import org.jspecify.annotations.NullMarked;
