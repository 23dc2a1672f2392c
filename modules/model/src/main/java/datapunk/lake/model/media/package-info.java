/** Names of photo and video files. */
@NullMarked
package datapunk.lake.model.media;

import org.jspecify.annotations.NullMarked;
