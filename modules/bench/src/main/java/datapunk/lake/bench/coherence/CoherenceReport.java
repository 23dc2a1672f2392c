package datapunk.lake.bench.coherence;

import datapunk.lake.bench.coherence.Disturbance.Hints;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * How old the answers of three lakes were, and how often they loaded one key.
 *
 * @param seed of all random choices
 * @param writes number of imports and undos
 * @param rows one for each kind of disturbance
 * @param lags time until 99 % of the writes were visible at every other lake, by what happened to hints, milliseconds
 * @param answerP99Millis time from a request to its answer, 99th percentile of all; shows how busy the machine was
 * @param wrong answers that show a state which never existed, as text
 * @param failed requests without an answer although their lake was running, as text
 * @param ownWritesAsked how often another lake was asked with the generation of a write
 * @param ownWritesMissed how often its answer did not show that write
 * @param coldKeyLoads loads of one missing answer for 300 requests
 */
public record CoherenceReport(
        long seed,
        int writes,
        List<Row> rows,
        Map<Hints, Double> lags,
        double answerP99Millis,
        List<String> wrong,
        List<String> failed,
        int ownWritesAsked,
        int ownWritesMissed,
        ColdKeyLoads coldKeyLoads) {
    public CoherenceReport {
        rows = List.copyOf(rows);
        lags = Map.copyOf(lags);
        wrong = List.copyOf(wrong);
        failed = List.copyOf(failed);
    }

    /**
     * Results during one kind of disturbance.
     *
     * @param reads number of answers
     * @param stale answers that miss a change committed before the request
     * @param maxMillis age of the oldest stale answer
     * @param lagP99Millis time until 99 % of the writes were visible at every other lake
     */
    public record Row(Disturbance disturbance, long reads, long stale, double maxMillis, double lagP99Millis) {}

    /**
     * How often one answer was loaded when 300 users asked three lakes for it. A pause of a busy machine can outlast a
     * lease, and then another lake loads too, rightly. If there were more loads than expected, the next answer is
     * tried, and the fewest loads count.
     *
     * @param loads with Redis
     * @param loadsWithoutRedis loads while Redis is away
     * @param loadsHolderHung loads while the lake that loads first is suspended
     * @param failed requests without an answer, in all three cases
     */
    public record ColdKeyLoads(long loads, long loadsWithoutRedis, long loadsHolderHung, int failed) {}

    /** Age of the oldest answer during disturbances with this effect on hints, milliseconds. */
    public double staleMaxMillis(Hints hints) {
        return rows.stream()
                .filter(row -> row.disturbance().hints() == hints)
                .mapToDouble(Row::maxMillis)
                .max()
                .orElse(0);
    }

    /** Time until 99 % of the writes were visible everywhere during such disturbances, milliseconds. */
    public double lagP99Millis(Hints hints) {
        return lags.getOrDefault(hints, 0.0);
    }

    /** The report as JSON. */
    public JsonObject json() {
        var each = new JsonArray();
        rows.forEach(row -> each.add(new JsonObject()
                .put("disturbance", row.disturbance().label())
                .put("reads", row.reads())
                .put("stale", row.stale())
                .put("stale_max_ms", rounded(row.maxMillis()))
                .put("lag_p99_ms", rounded(row.lagP99Millis()))));
        return new JsonObject()
                .put("seed", seed)
                .put("writes", writes)
                .put("reads", rows.stream().mapToLong(Row::reads).sum())
                .put("stale_max_ms_with_hints", rounded(staleMaxMillis(Hints.ALL)))
                .put("stale_p99_ms_with_hints", rounded(lagP99Millis(Hints.ALL)))
                .put("stale_max_ms_hints_lost", rounded(staleMaxMillis(Hints.LOST)))
                .put("stale_max_ms_without_redis", rounded(staleMaxMillis(Hints.NONE)))
                .put("stale_p99_ms_without_redis", rounded(lagP99Millis(Hints.NONE)))
                .put("answer_p99_ms", rounded(answerP99Millis))
                .put("own_writes_asked", ownWritesAsked)
                .put("own_writes_missed", ownWritesMissed)
                .put("wrong_answers", wrong.size())
                .put("failed_reads", failed.size())
                .put("cold_key_loads", coldKeyLoads.loads())
                .put("cold_key_loads_without_redis", coldKeyLoads.loadsWithoutRedis())
                .put("cold_key_loads_holder_hung", coldKeyLoads.loadsHolderHung())
                .put("cold_key_failed", coldKeyLoads.failed())
                .put("disturbances", each);
    }

    private static double rounded(double millis) {
        return Math.round(millis * 10) / 10.0;
    }

    /** The report as a table. */
    public String table() {
        var text = new StringBuilder(String.format(
                Locale.ROOT, "%-14s %8s %8s %12s %12s%n", "disturbance", "reads", "stale", "oldest ms", "lag p99 ms"));
        for (Row row : rows) {
            text.append(String.format(
                    Locale.ROOT,
                    "%-14s %8d %8d %12.0f %12.0f%n",
                    row.disturbance().label(),
                    row.reads(),
                    row.stale(),
                    row.maxMillis(),
                    row.lagP99Millis()));
        }
        return text.append(String.format(
                        Locale.ROOT,
                        "99%% of responses within %.0f ms%n%d writes; own writes missed %d of %d; wrong results %d;"
                                + " failed reads %d%nloads of one cold key for 300 requests: %d; Redis unavailable %d; lease"
                                + " holder hung %d; failed %d%n",
                        answerP99Millis,
                        writes,
                        ownWritesMissed,
                        ownWritesAsked,
                        wrong.size(),
                        failed.size(),
                        coldKeyLoads.loads(),
                        coldKeyLoads.loadsWithoutRedis(),
                        coldKeyLoads.loadsHolderHung(),
                        coldKeyLoads.failed()))
                .toString();
    }
}
