package datapunk.lake.acceptance.timeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Five days of May 2021 in the town of the test street map: a home in Church Street, and an outing each noon. */
public final class TownLife {
    public static final Path MAP = Path.of(
                    "../web/src/test/resources/datapunk/lake/web/streets/town-openmaptiles.pmtiles")
            .toAbsolutePath()
            .normalize();

    private static final double[] HOME = {15.541601, 49.652329};

    /** Baker Street twice, another place in it, School Lane, and a place beyond the map. */
    private static final double[][] OUTINGS = {
        {15.553413, 49.6465}, {15.553413, 49.6465}, {15.551335, 49.648868}, {15.546571, 49.645991}, {15.7, 49.7}
    };

    private static final List<String> APPOINTMENTS = List.of(
            "DTSTART:20210430T103000Z|RRULE:FREQ=DAILY;COUNT=3|LOCATION;LANGUAGE=en:Dr Weber\\, 4 Baker Street",
            "DTSTART:20210501T123000|LOCATION:<b>Chess club",
            "DTSTART:20210501T103000Z|LOCATION:https://meet.example.org/1",
            "DTSTART:20210501T103000Z|STATUS:CANCELLED|LOCATION:Cancelled",
            "DTSTART:20210501T150000Z|LOCATION:Later",
            "DTSTART;VALUE=DATE:20210501|LOCATION:All day");

    private TownLife() {}

    /** Writes the points and a calendar into a new folder. */
    public static Path write(Path folder) throws IOException {
        var csv = new StringBuilder("time,latitude,longitude,accuracy\n");
        Instant start = Instant.parse("2021-05-01T00:00:00Z");
        for (int minute = 0; minute < OUTINGS.length * 1440; minute += 2) {
            double[] to = OUTINGS[minute / 1440];
            double away = Math.clamp((74 - Math.abs(minute % 1440 - 660)) / 14.0, 0, 1);
            csv.append(String.format(
                    Locale.ROOT,
                    "%s,%.6f,%.6f,10%n",
                    start.plusSeconds(60L * minute),
                    HOME[1] + away * (to[1] - HOME[1]) + minute % 7 * 1e-6,
                    HOME[0] + away * (to[0] - HOME[0])));
        }
        Files.writeString(Files.createDirectory(folder).resolve("life.csv"), csv);
        String calendar = APPOINTMENTS.stream()
                .map(one -> "BEGIN:VEVENT|SUMMARY:Restaurants|DURATION:PT1H|" + one + "|END:VEVENT|")
                .collect(Collectors.joining("", "BEGIN:VCALENDAR|VERSION:2.0|", "END:VCALENDAR|"));
        Files.writeString(folder.resolve("life.ics"), calendar.replace('|', '\n'));
        return folder;
    }
}
