/** Routes for the files and thumbnails of items. */
@NullMarked
package datapunk.lake.web.media;

import org.jspecify.annotations.NullMarked;
