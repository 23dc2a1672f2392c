/** Calendars and contacts: ICS addresses, CalDAV and CardDAV. */
@NullMarked
package datapunk.lake.connections.dav;

import org.jspecify.annotations.NullMarked;
