package datapunk.lake.formats.fit;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.Feed;
import java.io.IOException;

/**
 * Reads FIT files of Garmin and all others, also several of them joined to one. Each session is a workout with its laps.
 * What was recorded at an instant is a fix with measurements; without a position it is measurements alone, as indoors.
 * Days of a watch give steps, way, energy and heart rate, and scales give weights.
 */
public final class FitReader implements FormatReader {
    static final Feed FEED = Feed.measured("fit");

    private static final int MAGIC_OFFSET = 8;
    private static final String MAGIC = ".FIT";

    @Override
    public String format() {
        return "fit";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "FIT",
                "Garmin, Wahoo, Coros, Suunto, Zwift, Strava and other sports devices and services",
                "workouts with laps, points, heart rate, cadence, power and temperature; all-day steps and"
                        + " heart rate; weight and blood pressure; courses as paths",
                "device settings and sensors, individual pool lengths, sleep stages, beat-to-beat intervals,"
                        + " proprietary values, and unsupported measurements in records without a location");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    @Override
    public int certainty(ContentHead head) {
        for (int i = 0; i < MAGIC.length(); i++) {
            if (head.byteAt(MAGIC_OFFSET + i) != MAGIC.charAt(i)) {
                return 0;
            }
        }
        return CERTAIN;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        new FitParser(new FitInput(content.bytes()), sink).read();
    }
}
