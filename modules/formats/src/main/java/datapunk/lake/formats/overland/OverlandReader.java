package datapunk.lake.formats.overland;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.model.Feed;
import datapunk.lake.model.live.SpeedUnit;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the batches that the app Overland sends: positions as GeoJSON, between them visits and events of the app. What it
 * adds for the moment, the trip under way and the newest position once more, is counted by name.
 */
public final class OverlandReader implements FormatReader {
    static final Feed FEED = Feed.measured("overland");
    private static final String LOCATIONS = "locations";

    @Override
    public String format() {
        return "overland-json";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Overland",
                "the Overland app for iPhone, and servers that store its messages",
                "points with accuracy, altitude, speed and motion; battery; visits as stays; app events",
                "the summary of a trip in progress");
    }

    @Override
    public int version() {
        return 2;
    }

    @Override
    public int oldestCorrectVersion() {
        return 2;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline locations = JsonOutline.ofArray(head, LOCATIONS);
        return locations.hasAny("properties") && locations.hasAny("type", "geometry") ? 95 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var elements = new JsonElementReader(content.bytes(), Set.of(LOCATIONS), Set.of());
        var features = new FeatureParser(sink, SpeedUnit.METRES_PER_SECOND);
        for (Optional<JsonElement> next = elements.next(); next.isPresent(); next = elements.next()) {
            features.feature(next.get());
        }
        elements.skippedNames().forEach(sink::count);
        elements.damage().ifPresent(sink::partial);
    }
}
