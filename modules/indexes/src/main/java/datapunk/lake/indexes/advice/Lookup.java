package datapunk.lake.indexes.advice;

import datapunk.lake.indexes.catalogue.Entry;
import datapunk.lake.indexes.catalogue.Session;
import datapunk.lake.pg.Sql;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What one of the lake's lookups costs, according to {@code EXPLAIN ANALYZE} with values from the table.
 *
 * @param discarded rows that were read but did not match
 */
record Lookup(long discarded, long pages, long micros) {

    /** Runs the lookup that an index serves, for the account with most rows, if there is a file for it. */
    static Optional<Lookup> measure(Session session, Entry index) throws SQLException {
        if (Lookup.class.getResource(index.name() + ".sql") == null) {
            return Optional.empty();
        }
        long account = session.number("select mode() within group (order by shard_key) from " + index.table());
        String lookup = Sql.of(Lookup.class, index.name()).formatted(account);
        JsonObject explained = new JsonArray(
                        session.text("explain (analyze, buffers, timing off, format json) " + lookup))
                .getJsonObject(0);
        JsonObject plan = explained.getJsonObject("Plan");
        return Optional.of(new Lookup(
                discarded(plan),
                plan.getLong("Shared Hit Blocks") + plan.getLong("Shared Read Blocks"),
                Math.round(explained.getDouble("Execution Time") * 1000)));
    }

    /** The part with a limit only picks the values. */
    private static long discarded(JsonObject node) {
        if (node.getString("Node Type").equals("Limit")) {
            return 0;
        }
        long rows = Math.round(node.getDouble("Rows Removed by Filter", 0.0) * node.getDouble("Actual Loops", 0.0));
        for (Object child : node.getJsonArray("Plans", new JsonArray())) {
            rows += discarded((JsonObject) child);
        }
        return rows;
    }

    Map<String, Long> figures() {
        return Map.of("rows", discarded, "pages", pages, "micros", micros);
    }

    String sentence() {
        return String.format(
                Locale.ROOT,
                "Without it, one lookup read %,d unneeded rows in %,d pages and took %.1f ms.",
                discarded,
                pages,
                micros / 1000.0);
    }
}
