package datapunk.lake.formats.spotify;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonRecords;
import java.io.IOException;

/** Reads Spotify's extended streaming history, and the shorter one in its account data. */
public final class SpotifyReader implements FormatReader {
    @Override
    public String format() {
        return "spotify";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Spotify",
                "Spotify's account page, “Account privacy”, “Extended streaming history” or “Account data”",
                "every play of a track, podcast episode or audiobook chapter, with its start and length (audiobooks in the"
                        + " extended history, and its files with one play in each line, were not tested on a real file)",
                "IP addresses, their places and user agents, which stay in the original file; playlists, searches and"
                        + " the library");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 2 dates offline plays by their start instead of their upload, and version 3 also those older than a year. */
    @Override
    public int version() {
        return 3;
    }

    /** Earlier versions counted an offline play twice if it was uploaded twice. */
    @Override
    public int oldestCorrectVersion() {
        return 3;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline rows = JsonOutline.of(head);
        boolean hasPlays = Export.EXTENDED.matches(rows) || Export.ACCOUNT.matches(rows);
        return hasPlays && JsonRecords.mayBeIn(head) ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        JsonRecords.read(content.bytes(), Export.ACCESS, sink, new SpotifyPlays(sink)::write);
    }
}
