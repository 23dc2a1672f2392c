/** Gives the files and thumbnails of items to those who ask. */
@NullMarked
package datapunk.lake.media.serve;

import org.jspecify.annotations.NullMarked;
