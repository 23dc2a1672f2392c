package datapunk.lake.formats.googlefit;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.model.Feed;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the data points behind Google Fit. There is a file for each source of each type, and Google merges those of one
 * type into another file, in which nothing is counted twice. Only that file is read; its points still name the device
 * that measured them. The points of the others are counted.
 */
public final class FitRawReader implements FormatReader {
    static final Feed FEED = Feed.measured("google.fit");
    private static final String SOURCE = "Data Source";
    private static final String POINTS = "Data Points";

    @Override
    public String format() {
        return "google-fit-raw";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Fit data points",
                "Google Takeout, “Fit”, “All Data”",
                "steps, heart rate and all other measurements with their device; sleep stages, activities"
                        + " and location points",
                "the same data from before Google merged it (only counted)");
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        return outline.root() != JsonOutline.Root.OBJECT
                ? 0
                : outline.hasAny(POINTS) ? 95 : outline.hasAny(SOURCE) ? 60 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var elements = new JsonElementReader(content.bytes(), Set.of(SOURCE, POINTS), Set.of());
        var devices = new FitDevices();
        boolean merged = true;
        long points = 0;
        long single = 0;
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            JsonElement element = next.get();
            if (element.name().equals(SOURCE)) {
                merged = isMerged(element.tree().text().orElse(""));
            } else if (merged) {
                points++;
                new FitPoint(element, devices).emit(sink);
            } else {
                single++;
            }
        }
        sink.count(POINTS, points);
        sink.count("points_of_single_sources", single);
        elements.damage().ifPresent(sink::partial);
    }

    /** Whether a source is the one that Google merged: {@code derived:com.google.…:com.google.android.gms:merge_…}. */
    private static boolean isMerged(String source) {
        int origin = source.indexOf("<-");
        String own = origin < 0 ? source : source.substring(0, origin);
        return own.startsWith("derived:") && own.startsWith("merge", own.lastIndexOf(':') + 1);
    }
}
