/** Builds the items of plays for the readers of music and video services. */
@NullMarked
package datapunk.lake.formats.playback;

import org.jspecify.annotations.NullMarked;
