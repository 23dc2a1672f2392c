package datapunk.lake.acceptance.sharing;

import datapunk.lake.acceptance.support.PhotoLibrary;
import datapunk.lake.geo.Geodesy;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * Twenty days of May 2021 at a home in Berlin. Each morning, the person walks two kilometres east to a café and back.
 * From the 11th to the 13th, they are in Hamburg.
 */
final class SharedLife {
    static final double HOME_LON = 13.4;
    static final double CAFE_LON = 13.43;
    static final double LAT = 52.5;

    private SharedLife() {}

    static Path writePoints(Path folder) throws IOException {
        var csv = new StringBuilder("time,latitude,longitude,accuracy\n");
        Instant start = Instant.parse("2021-05-01T00:00:00Z");
        for (int minute = 0; minute < 20 * 1440; minute++) {
            int ofDay = minute % 1440;
            double east = ramp(ofDay, 480, 505) - ramp(ofDay, 660, 685);
            double away =
                    ramp(minute, 10 * 1440 + 780, 10 * 1440 + 960) - ramp(minute, 12 * 1440 + 780, 12 * 1440 + 960);
            if (east % 1 != 0 || away % 1 != 0 || minute % 5 == 0) {
                csv.append(String.format(
                        Locale.ROOT,
                        "%s,%.6f,%.6f,10\n",
                        start.plusSeconds(60L * minute),
                        LAT + 1.05 * away + 0.002 * Math.sin(3 * Math.PI * east) + minute % 7 * 1e-6,
                        HOME_LON - 3.4 * away + (CAFE_LON - HOME_LON) * east));
            }
        }
        return Files.writeString(folder.resolve("life.csv"), csv);
    }

    /** Writes the {@link PhotoLibrary} without the years of old photos, which no link covers. */
    static Path writeLisbonTrip(Path folder) throws IOException {
        try (var old = Files.newDirectoryStream(PhotoLibrary.write(folder).resolve("Photos"), "old*")) {
            for (Path sidecar : old) {
                Files.delete(sidecar);
            }
        }
        return folder;
    }

    private static double ramp(int minute, int from, int to) {
        return Math.clamp((minute - from) / (double) (to - from), 0, 1);
    }

    /** Every position in a view, as longitude and latitude. */
    static List<double[]> listPositions(Object json) {
        return switch (json) {
            case JsonObject object
            when object.containsKey("lon") -> List.of(new double[] {object.getDouble("lon"), object.getDouble("lat")});
            case JsonObject object ->
                object.stream()
                        .flatMap(entry -> listPositions(entry.getValue()).stream())
                        .toList();
            case JsonArray pair
            when pair.size() == 2 && pair.getValue(0) instanceof Number ->
                List.of(new double[] {pair.getDouble(0), pair.getDouble(1)});
            case JsonArray array ->
                array.stream().flatMap(one -> listPositions(one).stream()).toList();
            case null, default -> List.of();
        };
    }

    /** The distance from the nearest position in a view to a position at the home's latitude, metres. */
    static double measureNearest(JsonObject view, double lon) {
        return listPositions(view).stream()
                .mapToDouble(at -> Geodesy.distanceMetres(lon, LAT, at[0], at[1]))
                .min()
                .orElse(Double.MAX_VALUE);
    }
}
