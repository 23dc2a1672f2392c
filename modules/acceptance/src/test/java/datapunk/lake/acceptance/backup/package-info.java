/**
 * Backups, restores and point-in-time recovery.
 *
 * <p>Tests {@code docs/operating/backup.md}, {@code docs/operating/restoring.md} and {@code docs/operating/recovery.md}.
 */
@NullMarked
package datapunk.lake.acceptance.backup;

import org.jspecify.annotations.NullMarked;
