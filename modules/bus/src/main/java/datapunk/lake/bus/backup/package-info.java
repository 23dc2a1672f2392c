/** The calls and messages of backups. */
@NullMarked
package datapunk.lake.bus.backup;

import org.jspecify.annotations.NullMarked;
