package datapunk.lake.formats.geojson;

import datapunk.lake.formats.xml.MeasuredFields;
import datapunk.lake.model.ObservationKind;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a property means, as its name tells. GeoJSON has no names of its own for times or speeds, so each program has others.
 *
 * @param role what it is
 * @param factor by which its number becomes one in the unit of the lake; of a time its rank: the highest one counts
 * @param measured what it measures, if the lake keeps that as a measurement
 */
record Meaning(Role role, double factor, @Nullable ObservationKind measured) {
    /** What a property can be. */
    enum Role {
        TIME,
        BEGIN,
        END,
        SPEED,
        COURSE,
        ALTITUDE,
        ACCURACY,
        VERTICAL_ACCURACY,
        BATTERY,
        DEVICE,
        METHOD,
        NAME,
        DESCRIPTION,
        LONGITUDE,
        LATITUDE,
        MEASURED,
        /** A time for each position of a line. */
        TIMES,
        /** An object of arrays with a value for each position of a line. */
        FOR_EACH_POSITION,
        /** Anything else, which is kept as an attribute. */
        OTHER
    }

    private static final Meaning OTHER = new Meaning(Role.OTHER, 1, null);
    private static final Map<String, Meaning> BY_NAME = new HashMap<>();

    static {
        add(Role.TIME, 3, "timelong", "timestampms", "timems", "epochms");
        add(Role.TIME, 2, "time", "timestamp", "datetime", "date", "when", "tst", "fixtime", "gpstime", "devicetime");
        add(Role.TIME, 1, "recordedat", "utc", "isotime", "timeutc", "dt", "ts", "epoch");
        add(
                Role.TIME,
                1,
                "localtime",
                "timelocal",
                "localdatetime",
                "datetimelocal",
                "localtimestamp",
                "timestamplocal");
        add(Role.TIME, 0, "createdat", "receivedat", "servertime", "updatedat");
        add(Role.BEGIN, 1, "start", "starttime", "startedat", "begin", "starttimestamp", "startdate");
        add(Role.END, 1, "end", "endtime", "endedat", "stop", "endtimestamp", "enddate");
        add(Role.SPEED, 1, "speed", "velocity", "vel", "speedms", "speedmps", "groundspeed");
        add(Role.SPEED, 1 / 3.6, "speedkmh", "speedkph", "kmh", "kph", "velocitykmh", "velkmh");
        add(Role.SPEED, 1852 / 3600.0, "speedknots", "speedkn", "speedkt", "knots", "sog");
        add(Role.SPEED, 0.44704, "speedmph", "mph");
        add(Role.COURSE, 1, "course", "heading", "bearing", "cog", "direction");
        add(Role.ALTITUDE, 1, "altitude", "alt", "ele", "elevation", "height");
        add(Role.ACCURACY, 1, "accuracy", "acc", "horizontalaccuracy", "hacc", "precision", "gpsaccuracy");
        add(Role.VERTICAL_ACCURACY, 1, "verticalaccuracy", "vac", "vacc", "altitudeaccuracy");
        add(Role.BATTERY, 1, "battery", "batt", "bat", "batterylevel", "batterypercent", "batterypercentage");
        add(Role.DEVICE, 1, "deviceid", "trackerid", "device", "devicename", "tid", "clientid", "imei");
        add(Role.METHOD, 1, "provider", "method", "source");
        add(Role.NAME, 1, "name", "title", "label");
        add(Role.DESCRIPTION, 1, "description", "desc", "notes", "note", "comment", "cmt");
        add(Role.LONGITUDE, 1, "longitude", "lon", "lng");
        add(Role.LATITUDE, 1, "latitude", "lat");
        add(Role.TIMES, 1, "coordtimes", "times", "timestamps");
        add(Role.FOR_EACH_POSITION, 1, "coordinateproperties");
    }

    private static void add(Role role, double factor, String... names) {
        for (String name : names) {
            BY_NAME.put(name, new Meaning(role, factor, null));
        }
    }

    /** The meaning of a property. Case, underscores and the like do not matter. */
    static Meaning of(String name) {
        Meaning known = BY_NAME.get(plain(name));
        if (known != null) {
            return known;
        }
        String one = name.endsWith("s") ? name.substring(0, name.length() - 1) : name;
        ObservationKind kind = one.equals("heart") ? ObservationKind.HEART_RATE : MeasuredFields.kind(name);
        kind = kind == null ? MeasuredFields.kind(one.toLowerCase(Locale.ROOT)) : kind;
        return kind == null ? OTHER : new Meaning(Role.MEASURED, 1, kind);
    }

    private static String plain(String name) {
        var plain = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (Character.isLetterOrDigit(c)) {
                plain.append(Character.toLowerCase(c));
            }
        }
        return plain.toString();
    }
}
