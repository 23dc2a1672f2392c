package datapunk.lake.formats.activity;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import java.io.IOException;

/** Reads My Activity as JSON: searches, visits, films and all else that a person did with products of Google. */
public final class MyActivityJsonReader implements FormatReader {
    @Override
    public String format() {
        return "google-myactivity-json";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google My Activity (JSON)",
                "Google Takeout, “My Activity”, in JSON format",
                "searches, web visits, videos, music and other app activity",
                "");
    }

    @Override
    public int certainty(ContentHead head) {
        ActivityHead activities = ActivityHead.ofJson(head);
        return activities.isYoutube() ? 0 : activities.certainty();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        JsonActivities.read(content.bytes(), sink);
    }
}
