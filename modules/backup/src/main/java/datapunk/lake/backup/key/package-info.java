/** The recovery key, and encryption with it. */
@NullMarked
package datapunk.lake.backup.key;

import org.jspecify.annotations.NullMarked;
