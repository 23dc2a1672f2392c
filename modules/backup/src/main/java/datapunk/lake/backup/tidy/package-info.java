/** What the lake does each night so that deleted data does not stay in its own copies. */
@NullMarked
package datapunk.lake.backup.tidy;

import org.jspecify.annotations.NullMarked;
