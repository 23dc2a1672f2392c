/** Turns a search or a person into the items of a selection. */
@NullMarked
package datapunk.lake.search.selection;

import org.jspecify.annotations.NullMarked;
