/** Where a lake's backups go, and what its user has chosen. */
@NullMarked
package datapunk.lake.backup.place;

import org.jspecify.annotations.NullMarked;
