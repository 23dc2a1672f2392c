package datapunk.lake.bench.accounts;

import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** Times how long the administrator of one lake waits for days. */
public final class DayLoads {
    private static final int REQUESTS_PER_DAY = 5;
    private static final int EXPIRY_MILLIS = 1_100;

    private final LakeProcess lake;
    private final List<String> tokens;
    private final List<Double> millis = new ArrayList<>();
    private long loadsBefore;
    private long points;
    private int turn;

    /** For a lake that is filled. */
    public DayLoads(FilledLake filled) {
        this.lake = filled.lake();
        this.tokens = filled.tokens();
    }

    /** Loads a day for the next account in turn, without timing it. */
    public void browse(int day) throws IOException, InterruptedException {
        load(tokens.get(turn++ % tokens.size()), day);
    }

    /** Stops prefetching, and lets cached results expire after a second. */
    public void disableCache() throws IOException, InterruptedException {
        lake.patch("/api/cache/warmer", JsonObject.of("on", false));
        for (JsonObject region : regions()) {
            lake.changeCache(region.getString("name"), JsonObject.of("ttlSeconds", 1, "redis", false));
        }
    }

    /** Begins a pass in which each day is measured at most once. */
    public void beginPass() throws IOException, InterruptedException {
        lake.pause(EXPIRY_MILLIS);
        loadsBefore = loads();
    }

    /** Times a day, counted from the first. */
    public void measure(int day) throws IOException, InterruptedException {
        Day loaded = load(tokens.getFirst(), day);
        millis.add(loaded.nanos() / 1e6);
        points += loaded.points();
    }

    /** Fails unless the database has answered every request for this many days since the pass began. */
    public void endPass(int days) throws IOException, InterruptedException {
        long loads = loads() - loadsBefore;
        if (loads < (long) REQUESTS_PER_DAY * days) {
            throw new IOException("Only " + loads + " requests for " + days + " days reached the database.");
        }
    }

    /** The points of all measured days. */
    public long points() {
        return points;
    }

    /** The milliseconds that this percentage of the measured days did not exceed. */
    public double percentile(int percent) {
        return millis.stream().sorted().toList().get(Math.ceilDiv(millis.size() * percent, 100) - 1);
    }

    private record Day(long nanos, int points) {}

    /** Sends the requests of the Day page, and that for the day's points. Parsing the responses is not timed. */
    private Day load(String token, int number) throws IOException, InterruptedException {
        LocalDate day = FilledLake.FIRST_DAY.plusDays(number);
        String dates = "from=" + day + "&to=" + day.plusDays(1);
        String times = "from=" + day + "T00:00:00Z&to=" + day.plusDays(1) + "T00:00:00Z";
        long start = System.nanoTime();
        lake.get("/api/diary?" + dates, token);
        lake.get("/api/entries?zone=UTC&" + times, token);
        lake.get("/api/vitals/series?zone=UTC&" + dates, token);
        lake.get("/api/outliers?" + times, token);
        var rows = lake.get("/api/points?limit=50000&" + times, token);
        long nanos = System.nanoTime() - start;
        return new Day(nanos, rows.toJsonObject().getJsonArray("rows").size());
    }

    private long loads() throws IOException, InterruptedException {
        return regions().stream().mapToLong(region -> region.getLong("loads")).sum();
    }

    private List<JsonObject> regions() throws IOException, InterruptedException {
        JsonArray regions = lake.json("/api/cache", lake.key()).getJsonArray("regions");
        return regions.stream().map(JsonObject.class::cast).toList();
    }
}
