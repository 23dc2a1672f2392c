/** Finds the files of photos, videos and emails, and makes thumbnails. */
@NullMarked
package datapunk.lake.media;

import org.jspecify.annotations.NullMarked;
