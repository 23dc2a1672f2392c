/** Copies archives and single files that were imported by path or URL into the store of originals. */
@NullMarked
package datapunk.lake.media.keep;

import org.jspecify.annotations.NullMarked;
