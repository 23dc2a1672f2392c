/** The parts of the backup and restore commands. */
@NullMarked
package datapunk.lake.app.cli.backup;

import org.jspecify.annotations.NullMarked;
