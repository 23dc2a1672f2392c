package datapunk.lake.acceptance.support;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;

/**
 * A synthetic day near Leipzig (UTC+2) with a point every minute. In UTC: home from 05:00, with false points in Lima from
 * 05:30 to 05:35; a drive of 12 km at 07:00; work from 07:15 to 11:00; no points; a lake shore from 15:00 to 17:00.
 */
public final class DayToEdit {
    /** Its date. */
    public static final String DATE = "2024-07-13";

    public static final double LON = 12.36;
    public static final double HOME = 51.33;
    public static final double WORK = 51.438;

    private DayToEdit() {}

    /** An instant of the day, from a UTC time such as {@code 05:30}. */
    public static String at(String time) {
        return DATE + "T" + time + ":00Z";
    }

    /** Writes the points as CSV. */
    public static Path csv(Path file) {
        var text = new StringBuilder("time,latitude,longitude,accuracy\n");
        for (int minute = 0; minute <= 720; minute++) {
            boolean isFalse = minute >= 30 && minute <= 35;
            double lat = isFalse ? -12.05 : HOME + (WORK - HOME) * Math.clamp((minute - 120) / 15.0, 0, 1);
            double lon = isFalse ? -77.04 : minute >= 600 ? LON + 0.15 : LON;
            if (minute <= 360 || minute >= 600) {
                text.append(String.format(
                        Locale.ROOT,
                        "%s,%.6f,%.6f,10%n",
                        Instant.parse(at("05:00")).plusSeconds(60L * minute),
                        lat + 0.00005 * Math.sin(minute),
                        lon + 0.00008 * Math.cos(1.7 * minute)));
            }
        }
        return Takeout.file(file, text.toString());
    }
}
