package datapunk.lake.formats.fitbit;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonTree;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;

/** The unit of {@code elevationGain}, which follows the account's unit of distance. Most workouts have no distance. */
final class AscentUnit {
    private static final double FOOT = 0.3048;
    private static final double FEET_PER_FLOOR = 10;

    private AscentUnit() {}

    /**
     * The metres per unit in a file. If it has no distance, the values decide: trackers count whole floors, which are
     * multiples of 10 feet or of 3.048 metres.
     */
    static double find(InputStream in, Sink sink) {
        var elements = new JsonElementReader(in, Set.of(""), Set.of());
        long ascents = 0;
        long floorsInFeet = 0;
        for (Optional<JsonTree> log = next(elements); log.isPresent(); log = next(elements)) {
            String unit = log.get().get("distanceUnit").text().orElse("");
            if (unit.equalsIgnoreCase("Mile") || unit.equalsIgnoreCase("Kilometer")) {
                return unit.equalsIgnoreCase("Mile") ? FOOT : 1;
            }
            double ascent = log.get().get("elevationGain").number().orElse(0);
            if (ascent > 0) {
                ascents++;
                floorsInFeet += ascent % FEET_PER_FLOOR == 0 ? 1 : 0;
            }
        }
        boolean isFeet = 2 * floorsInFeet > ascents;
        if (ascents > 0) {
            sink.assumed("A file of workouts has no unit for their ascent; assumed " + (isFeet ? "feet" : "metres")
                    + " from its values.");
        }
        return isFeet ? FOOT : 1;
    }

    /** Ends at the first element of a series or of sleep, so that those files are not read twice. */
    private static Optional<JsonTree> next(JsonElementReader elements) {
        try {
            return elements.next()
                    .map(JsonElement::tree)
                    .filter(log -> !log.firstOf("dateTime", "dateOfSleep").isPresent());
        } catch (IOException _) {
            // The second pass reports the damage.
            return Optional.empty();
        }
    }
}
