/** Routes for lists of photos and videos. */
@NullMarked
package datapunk.lake.web.gallery;

import org.jspecify.annotations.NullMarked;
