package datapunk.lake.formats.play;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonOutline;
import java.io.IOException;

/** Reads the other lists of the Play Store. */
public final class PlayStoreReader implements FormatReader {
    @Override
    public String format() {
        return "google-play-store";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Play purchases and library",
                "Google Takeout, “Google Play Store”",
                "purchases, orders, subscriptions, redeemed codes, reviews, devices, and the apps, films and"
                        + " books in your library",
                "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 2 adds the amount, the currency and the reference of a purchase. */
    @Override
    public int version() {
        return 2;
    }

    @Override
    public int certainty(ContentHead head) {
        return PlayElement.of(JsonOutline.of(head))
                        .filter(element -> element != PlayElement.INSTALL)
                        .isPresent()
                ? 90
                : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        PlayElement.read(content.bytes(), sink);
    }
}
