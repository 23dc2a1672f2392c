/** Writes backups, and deletes old ones. */
@NullMarked
package datapunk.lake.backup.write;

import org.jspecify.annotations.NullMarked;
