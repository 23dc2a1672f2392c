package datapunk.lake.acceptance.editing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;

/** May 2021 at home in Lübeck, with trips to Kiel (5th to 7th) and Hamburg (9th to 12th), and a day in Paris in 2013. */
public final class TravelLife {
    private TravelLife() {}

    /** Writes the points into a folder, and returns the file. */
    public static Path write(Path folder) throws IOException {
        var csv = new StringBuilder("time,latitude,longitude,accuracy\n");
        addStay(csv, "2013-06-01", 1, 48.8566, 2.3522);
        addStay(csv, "2021-05-01", 4, 53.866, 10.687);
        addStay(csv, "2021-05-05", 2, 54.323, 10.135);
        addStay(csv, "2021-05-07", 2, 53.866, 10.687);
        addStay(csv, "2021-05-09", 3, 53.551, 9.993);
        addStay(csv, "2021-05-12", 5, 53.866, 10.687);
        return Files.writeString(folder.resolve("travels.csv"), csv);
    }

    private static void addStay(StringBuilder csv, String day, int nights, double lat, double lon) {
        Instant start = Instant.parse(day + "T12:00:00Z");
        for (int minute = 0; minute < nights * 1440 - 60; minute += 10) {
            csv.append(String.format(
                    Locale.ROOT, "%s,%.6f,%.6f,10%n", start.plusSeconds(60L * minute), lat + minute % 7 * 1e-6, lon));
        }
    }
}
