/** Which uploaded files the imports need, and where they are. */
@NullMarked
package datapunk.lake.store.originals;

import org.jspecify.annotations.NullMarked;
