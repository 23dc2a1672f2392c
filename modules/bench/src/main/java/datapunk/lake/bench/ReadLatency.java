package datapunk.lake.bench;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Measures how long answers take over HTTP. Each kind of question is warmed up, and then measured with questions that
 * were never asked before.
 */
final class ReadLatency {
    private static final int ROUNDS = 200;
    private static final int WARM_UP = 2000;
    /** The largest limit of rows. Smaller limits make different questions. */
    private static final int LIMIT = 50_000;

    private ReadLatency() {}

    /** The path of the i-th question. Different numbers give different questions, which are not in the cache. */
    interface NumberedPath {
        String of(int i);
    }

    static void measure(LakeProcess lake, JsonObject result, Consumer<String> out)
            throws IOException, InterruptedException {
        JsonObject summary = lake.json("/api/summary", lake.key());
        LocalDate first = LocalDate.parse(summary.getString("first").substring(0, 10));
        LocalDate last = LocalDate.parse(summary.getString("last").substring(0, 10));
        int days = (int) (last.toEpochDay() - first.toEpochDay());
        String city = busiestTile(lake, 12);
        String all = "&to=" + last.plusYears(1);
        p95(
                lake,
                result,
                out,
                "world_tile_uncached_ms",
                i -> "/api/tiles/0/0/0.mvt?from=" + monthsBefore(first, i) + all);
        p95(
                lake,
                result,
                out,
                "city_tile_uncached_ms",
                i -> "/api/tiles/" + city + ".mvt?from=" + monthsBefore(first, i) + all);
        p95(lake, result, out, "world_tile_cached_ms", i -> "/api/tiles/0/0/0.mvt");
        p95(lake, result, out, "city_tile_cached_ms", i -> "/api/tiles/" + city + ".mvt");
        p95(lake, result, out, "day_ms", i -> points(first.plusDays(i % days), 1, i));
        p95(lake, result, out, "thirty_days_ms", i -> points(first.plusDays(i % (days - 30)), 30, i));
    }

    /** The i-th way to ask for all points of some days. */
    static String points(LocalDate from, int days, int i) {
        return "/api/points?limit=" + (LIMIT - i) + "&from=" + from + "&to=" + from.plusDays(days);
    }

    /** The day of the first fix. */
    static LocalDate firstDay(LakeProcess lake) throws IOException, InterruptedException {
        return LocalDate.parse(
                lake.json("/api/summary", lake.key()).getString("first").substring(0, 10));
    }

    /** A day before the first fix. The question is new, but its answer is the same as for all time. */
    static LocalDate monthsBefore(LocalDate first, int i) {
        return first.withDayOfMonth(1).minusMonths(i + 1L);
    }

    /** Measures questions that are asked for the first time, and adds the 95th percentile to the result. */
    static void p95(LakeProcess lake, JsonObject result, Consumer<String> out, String name, NumberedPath path)
            throws IOException, InterruptedException {
        p95(lake, result, out, name, path, WARM_UP);
    }

    /** The same after so many questions that warm up. */
    static void p95(
            LakeProcess lake, JsonObject result, Consumer<String> out, String name, NumberedPath path, int warmUp)
            throws IOException, InterruptedException {
        for (int i = 0; i < warmUp; i++) {
            lake.seconds(path.of(ROUNDS + i));
        }
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            times.add(lake.seconds(path.of(i)) * 1000);
        }
        times.sort(Double::compare);
        double p50 = times.get(ROUNDS / 2);
        double p95 = times.get(ROUNDS * 95 / 100);
        result.put(name, Math.round(p95 * 100) / 100.0);
        out.accept(String.format(Locale.ROOT, "%-26s p50 %6.2f  p95 %6.2f", name, p50, p95));
    }

    /** The tile of a zoom level with the most of the first 20,000 fixes. */
    static String busiestTile(LakeProcess lake, int zoom) throws IOException, InterruptedException {
        JsonObject summary = lake.json("/api/summary", lake.key());
        var rows = lake.json("/api/points?limit=20000", lake.key()).getJsonArray("rows");
        var counts = new HashMap<String, Integer>();
        for (int i = 0; i < rows.size(); i++) {
            double lon = rows.getJsonArray(i).getDouble(1);
            double lat = rows.getJsonArray(i).getDouble(2);
            double sin = Math.sin(Math.toRadians(lat));
            int x = (int) ((lon + 180) / 360 * (1 << zoom));
            int y = (int) ((0.5 - Math.log((1 + sin) / (1 - sin)) / (4 * Math.PI)) * (1 << zoom));
            counts.merge(zoom + "/" + x + "/" + y, 1, Integer::sum);
        }
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow(() -> new IOException("no points: " + summary.encode()))
                .getKey();
    }
}
