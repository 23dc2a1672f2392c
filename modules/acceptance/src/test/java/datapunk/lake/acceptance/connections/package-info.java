/**
 * Syncing email, calendars and contacts from their servers.
 *
 * <p>Tests {@code docs/using/connections.md}.
 */
@NullMarked
package datapunk.lake.acceptance.connections;

import org.jspecify.annotations.NullMarked;
