package datapunk.lake.bench.search;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/** Milliseconds per query, when one is sent after another. */
record Latency(double median, double p95, double meanResults) {

    /** A way to search. */
    interface Search {
        /** Runs a query and returns the number of its results. */
        int run(String query) throws IOException, InterruptedException, SQLException;
    }

    /** Runs the warm-up queries, then times each of the others once. */
    static Latency of(List<String> warmUp, List<String> queries, Search search)
            throws IOException, InterruptedException, SQLException {
        for (String query : warmUp) {
            search.run(query);
        }
        double[] millis = new double[queries.size()];
        double results = 0;
        for (int i = 0; i < millis.length; i++) {
            long start = System.nanoTime();
            results += search.run(queries.get(i));
            millis[i] = (System.nanoTime() - start) / 1e6;
        }
        if (results == 0) {
            throw new IOException("No query had a result, so their times would mean nothing.");
        }
        return summarise(millis, results / millis.length);
    }

    /** Finds the percentiles of some times. */
    static Latency summarise(double[] times, double meanResults) {
        double[] millis = Arrays.stream(times).sorted().toArray();
        return new Latency(
                millis[(millis.length - 1) / 2], millis[Math.ceilDiv(millis.length * 95, 100) - 1], meanResults);
    }

    /** Reports three fields, such as {@code words_p95_ms_postgres} for "words" and "_postgres". */
    void report(SearchRun run, String mode, String suffix) {
        run.report(mode + "_p95_ms" + suffix, p95);
        run.report(mode + "_p50_ms" + suffix, median);
        run.report(mode + "_results" + suffix, meanResults);
    }
}
