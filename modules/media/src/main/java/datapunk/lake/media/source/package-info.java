/** Reads imported files: walks archives, recognises items and reads their bytes in place. */
@NullMarked
package datapunk.lake.media.source;

import org.jspecify.annotations.NullMarked;
