package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonTree;
import java.util.List;

/** The values of a point, and what apps call them. The first name is that of the push API. */
enum Name {
    TIME("time", "timestamp", "tst"),
    LAT("lat", "latitude"),
    LON("lon", "longitude", "lng", "long"),
    ACCURACY("accuracy", "acc", "gps_accuracy", "horizontal_accuracy"),
    VERTICAL_ACCURACY("verticalAccuracy", "vertical_accuracy", "altitude_accuracy", "vac"),
    ALTITUDE("altitude", "alt", "ele", "elevation"),
    SPEED("speed", "spd", "vel"),
    COURSE("course", "bearing", "heading", "direction", "dir", "bear", "cog"),
    BATTERY("battery", "batt", "bat"),
    METHOD("method", "provider", "prov"),
    DEVICE("device", "device_id", "deviceid");

    @SuppressWarnings("ImmutableEnumChecker")
    private final String[] all;

    Name(String... all) {
        this.all = all;
    }

    String usual() {
        return all[0];
    }

    List<String> all() {
        return List.of(all);
    }

    boolean isIn(Fields fields) {
        return fields.has(all);
    }

    JsonTree take(Fields fields) {
        return fields.take(all);
    }

    /** NaN if there is none. */
    double takeNumber(Fields fields) {
        return fields.takeNumber(all).orElse(Double.NaN);
    }
}
