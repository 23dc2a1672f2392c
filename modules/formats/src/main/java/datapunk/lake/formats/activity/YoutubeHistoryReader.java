package datapunk.lake.formats.activity;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.Set;

/** Reads what a person watched and searched on YouTube, as JSON or as a web page. My Activity states the same again, so its entries are the same observations. */
public final class YoutubeHistoryReader implements FormatReader {
    /** Bytes that show whether it is JSON or a web page. */
    private static final int LOOK = 1024;

    @Override
    public String format() {
        return "google-youtube-history";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "YouTube history",
                "Google Takeout, “YouTube and YouTube Music”, as JSON or HTML",
                "played videos and music with their channels; searches",
                "Google's explanations of why a record was saved");
    }

    /** Version 2 does not take the season of an entry as a hint to its time zone. */
    @Override
    public int version() {
        return 2;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE);
    }

    @Override
    public int certainty(ContentHead head) {
        ActivityHead activities = head.startsWith('<') ? ActivityHead.ofHtml(head) : ActivityHead.ofJson(head);
        return activities.isYoutube() ? activities.certainty() : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var bytes = new BufferedInputStream(content.bytes());
        bytes.mark(LOOK);
        var head = new ContentHead(bytes.readNBytes(LOOK));
        bytes.reset();
        if (head.startsWith('<')) {
            HtmlActivities.read(new Content(bytes, content.path(), content.siblings()).with(content.options()), sink);
        } else {
            JsonActivities.read(bytes, sink);
        }
    }
}
