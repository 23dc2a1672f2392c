/** The routes of connections to mail, calendar and contacts servers. */
@NullMarked
package datapunk.lake.web.connections;

import org.jspecify.annotations.NullMarked;
