/** Groups feeds into the sources that people know, and finds their gaps and whether they have stopped. */
@NullMarked
package datapunk.lake.store.source;

import org.jspecify.annotations.NullMarked;
