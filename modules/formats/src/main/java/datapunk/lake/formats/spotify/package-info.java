/** Reads the listening history in Spotify's two downloads. */
@NullMarked
package datapunk.lake.formats.spotify;

import org.jspecify.annotations.NullMarked;
