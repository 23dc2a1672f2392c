package datapunk.lake.formats.activity;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import java.io.IOException;
import java.util.Set;

/** Reads My Activity as a web page. Its entries are the same observations as those in JSON. */
public final class MyActivityHtmlReader implements FormatReader {
    @Override
    public String format() {
        return "google-myactivity-html";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google My Activity (HTML)",
                "Google Takeout, “My Activity”, in HTML format (the default)",
                "the same as the JSON format, but times have no milliseconds",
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
        ActivityHead activities = ActivityHead.ofHtml(head);
        return activities.isYoutube() ? 0 : activities.certainty();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        HtmlActivities.read(content, sink);
    }
}
