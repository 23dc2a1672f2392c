/** The commands for searching, for people and for read-only API keys. */
@NullMarked
package datapunk.lake.app.cli.search;

import org.jspecify.annotations.NullMarked;
