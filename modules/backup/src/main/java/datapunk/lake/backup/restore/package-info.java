/** Restores backups, and proves that they can be restored. */
@NullMarked
package datapunk.lake.backup.restore;

import org.jspecify.annotations.NullMarked;
