package datapunk.lake.formats.play;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonOutline;
import java.io.IOException;

/** Reads which apps were installed on which devices. */
public final class PlayInstallsReader implements FormatReader {
    @Override
    public String format() {
        return "google-play-installs";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Play installs", "Google Takeout, “Google Play Store”", "installed apps with their devices", "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        return PlayElement.of(JsonOutline.of(head))
                        .filter(element -> element == PlayElement.INSTALL)
                        .isPresent()
                ? 90
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        PlayElement.read(content.bytes(), sink);
    }
}
