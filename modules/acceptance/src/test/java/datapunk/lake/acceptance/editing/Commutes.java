package datapunk.lake.acceptance.editing;

import datapunk.lake.acceptance.support.Takeout;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** Three synthetic days near Leipzig (UTC+2), for which Google reports each move. */
public final class Commutes {
    /** The first day. Its first move is a drive to work from 09:00 to 09:20, local time. */
    public static final String DATE = "2024-07-15";

    private static final int HOME = 513_300_000;
    private static final int WORK = 513_800_000;
    private static final String CAR = "IN_PASSENGER_VEHICLE";

    private Commutes() {}

    /** Writes four similar drives, and then a bicycle ride, a slow drive and a drive to another place. */
    public static Path write(Path folder) {
        var moves = JsonArray.of(
                report(7, 20, HOME, WORK, CAR),
                report(15, 22, WORK, HOME, CAR),
                report(31, 18, HOME, WORK, CAR),
                report(39, 20, WORK, HOME, CAR),
                report(55, 20, HOME, WORK, "CYCLING"),
                report(63, 45, WORK, HOME, CAR),
                report(66, 20, HOME, 2 * HOME - WORK, CAR));
        return Takeout.file(
                folder.resolve("2024_JULY.json"),
                JsonObject.of("timelineObjects", moves).encode());
    }

    private static JsonObject report(int hour, int minutes, int from, int to, String type) {
        Instant start = Instant.parse(DATE + "T00:00:00Z").plus(Duration.ofHours(hour));
        Instant end = start.plus(Duration.ofMinutes(minutes));
        return JsonObject.of(
                "activitySegment",
                JsonObject.of("activityType", type)
                        .put("startLocation", JsonObject.of("latitudeE7", from, "longitudeE7", 123_600_000))
                        .put("endLocation", JsonObject.of("latitudeE7", to, "longitudeE7", 123_600_000))
                        .put(
                                "duration",
                                JsonObject.of("startTimestamp", start.toString(), "endTimestamp", end.toString())));
    }
}
