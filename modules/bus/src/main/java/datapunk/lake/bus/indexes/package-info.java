/** The calls and messages of index management. */
@NullMarked
package datapunk.lake.bus.indexes;

import org.jspecify.annotations.NullMarked;
