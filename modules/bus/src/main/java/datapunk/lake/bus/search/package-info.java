/** The calls of the search module. */
@NullMarked
package datapunk.lake.bus.search;

import org.jspecify.annotations.NullMarked;
