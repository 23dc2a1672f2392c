/** Bounds the memory and work that one item of a file may cost. */
@NullMarked
package datapunk.lake.formats.limit;

import org.jspecify.annotations.NullMarked;
