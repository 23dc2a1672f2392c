/** The archive of base backups and WAL, which pgBackRest writes and reads. */
@NullMarked
package datapunk.lake.recovery.archive;

import org.jspecify.annotations.NullMarked;
