/** The command that exports data. */
@NullMarked
package datapunk.lake.app.cli.export;

import org.jspecify.annotations.NullMarked;
