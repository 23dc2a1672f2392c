/** Restores one member from a backup into a lake that has other accounts. */
@NullMarked
package datapunk.lake.backup.account;

import org.jspecify.annotations.NullMarked;
