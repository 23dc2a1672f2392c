/** Reads the listens of ListenBrainz and the scrobbles of Last.fm. */
@NullMarked
package datapunk.lake.formats.scrobbles;

import org.jspecify.annotations.NullMarked;
