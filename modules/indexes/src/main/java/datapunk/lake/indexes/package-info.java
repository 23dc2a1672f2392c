/** Lists, checks, rebuilds and advises on indexes. */
@NullMarked
package datapunk.lake.indexes;

import org.jspecify.annotations.NullMarked;
