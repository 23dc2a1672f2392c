/** When nightly backups are due, and which process makes them. */
@NullMarked
package datapunk.lake.backup.night;

import org.jspecify.annotations.NullMarked;
