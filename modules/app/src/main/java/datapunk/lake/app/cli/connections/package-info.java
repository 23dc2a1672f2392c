/** The command for connections to mail, calendar and contacts servers. */
@NullMarked
package datapunk.lake.app.cli.connections;

import org.jspecify.annotations.NullMarked;
