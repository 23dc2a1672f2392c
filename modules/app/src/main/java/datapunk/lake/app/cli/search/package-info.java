/** The commands for searching and for read-only API keys. */
@NullMarked
package datapunk.lake.app.cli.search;

import org.jspecify.annotations.NullMarked;
