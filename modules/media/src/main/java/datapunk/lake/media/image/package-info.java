/** Makes thumbnails in child processes, and removes metadata. */
@NullMarked
package datapunk.lake.media.image;

import org.jspecify.annotations.NullMarked;
