package datapunk.lake.bench.web;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** How long the lake takes for the answers that the page waits for, when none of them is cached. */
final class ServerPart {
    private static final int TIMES = 5;
    private static final int TOO_OLD_MILLIS = 1100;
    private static final int DAYS = 10;
    private static final int ZOOM = 13;
    /** Tiles on each side of that of the home town. */
    private static final int AROUND = 3;

    private final LakeProcess lake;

    ServerPart(LakeProcess lake) {
        this.lake = lake;
    }

    /** Measures a lake that has just been filled. @param life the answer of {@code /api/life} */
    JsonObject measure(JsonObject life) throws IOException, InterruptedException {
        List<Double> whole = notCached("/api/life");
        LocalDate last = LocalDate.parse(life.getString("first")).plusDays(life.getInteger("days") - 1);
        List<Double> days = new ArrayList<>();
        for (int i = 1; i <= DAYS; i++) {
            LocalDate day = last.minusDays(i);
            days.add(lake.seconds("/api/diary?from=" + day + "&to=" + day.plusDays(1)) * 1000);
        }
        List<Double> tiles = tiles(life);
        return new JsonObject()
                .put("life_server_ms", percentile(whole, 50))
                .put("day_server_ms", percentile(days, 50))
                .put("map_tile_ms", tiles.getFirst())
                .put("map_tiles_p95_ms", percentile(tiles, 95));
    }

    /** Asks the same several times. Between them the answer gets too old for the cache. */
    private List<Double> notCached(String path) throws IOException, InterruptedException {
        lake.changeCache("queries", new JsonObject().put("ttlSeconds", 1).put("redis", false));
        long before = loads();
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < TIMES; i++) {
            lake.pause(TOO_OLD_MILLIS);
            times.add(lake.seconds(path) * 1000);
        }
        if (loads() - before < TIMES) {
            throw new IOException("responses to " + path + " came from the cache, so the measurement is invalid");
        }
        lake.changeCache("queries", new JsonObject().put("ttlSeconds", 0).put("redis", true));
        return times;
    }

    /** How many answers to queries came from the database. */
    private long loads() throws IOException, InterruptedException {
        return lake.json("/api/cache", lake.key()).getJsonArray("regions").stream()
                .map(JsonObject.class::cast)
                .filter(region -> region.getString("name").equals("queries"))
                .mapToLong(region -> region.getLong("loads"))
                .sum();
    }

    /** The tile of the home town, and then those around it. */
    private List<Double> tiles(JsonObject life) throws IOException, InterruptedException {
        JsonArray homes = life.getJsonArray("homes");
        JsonObject home = homes.getJsonObject(homes.size() - 1);
        JsonObject town = life.getJsonArray("towns").getJsonObject(home.getInteger("town"));
        int x = column(town.getDouble("lon"), ZOOM);
        int y = row(town.getDouble("lat"), ZOOM);
        List<Double> times = new ArrayList<>();
        times.add(tile(x, y));
        for (int dx = -AROUND; dx <= AROUND; dx++) {
            for (int dy = -AROUND; dy <= AROUND; dy++) {
                if (dx != 0 || dy != 0) {
                    times.add(tile(x + dx, y + dy));
                }
            }
        }
        return times;
    }

    private double tile(int x, int y) throws IOException, InterruptedException {
        return lake.seconds("/api/ways/" + ZOOM + "/" + x + "/" + y + ".mvt") * 1000;
    }

    /** Column of the tile with this longitude, from the west. */
    static int column(double lon, int zoom) {
        return (int) ((lon + 180) / 360 * (1 << zoom));
    }

    /** Row of the tile with this latitude, from the north. */
    static int row(double lat, int zoom) {
        double sin = Math.sin(Math.toRadians(lat));
        return (int) ((0.5 - Math.log((1 + sin) / (1 - sin)) / (4 * Math.PI)) * (1 << zoom));
    }

    /** The smallest value that at least this share of all values does not exceed. @param percent above 0, at most 100 */
    static double percentile(List<Double> values, int percent) {
        List<Double> sorted = values.stream().sorted().toList();
        return sorted.get((int) Math.ceil(sorted.size() * percent / 100.0) - 1);
    }
}
