/** Lists of photos and videos. */
@NullMarked
package datapunk.lake.store.query.gallery;

import org.jspecify.annotations.NullMarked;
