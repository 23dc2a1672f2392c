/** The calls of the module that syncs email, calendars and contacts. */
@NullMarked
package datapunk.lake.bus.connections;

import org.jspecify.annotations.NullMarked;
