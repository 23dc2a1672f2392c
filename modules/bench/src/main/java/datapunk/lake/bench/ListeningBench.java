package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Imports ten years of plays, and counts the top tracks beside a plain SQL query that does not match the sources. */
@Command(
        name = "listening",
        description = "Import N plays with scrobbles; measure the top artists and tracks beside a plain GROUP BY.",
        mixinStandardHelpOptions = true)
final class ListeningBench extends ImportBench {
    private static final int FIRST_YEAR = 2014;
    private static final int YEARS = 10;
    private static final int RUNS = 9;

    @Option(names = "--plays", defaultValue = "300000", description = "Plays (${DEFAULT-VALUE}).")
    private int plays;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--plays", plays, 1_000, 1_000_000);
        Path spotify = folder.resolve("Streaming_History_Audio_0.json");
        Path scrobbles = folder.resolve("scrobbles.csv");
        int records = PlayExports.write(spotify, scrobbles, plays, LocalDate.of(FIRST_YEAR, 1, 1), YEARS * 365);
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            put(
                    "import_wall_s",
                    timed("import", lake, postgres, records, () -> lake.importFiles(List.of(spotify, scrobbles)))
                            .wall());
            new SearchClient(lake).awaitWords(records);
            JsonObject all = lake.json("/api/listening", lake.key());
            if (all.getInteger("plays") != plays) {
                throw new IOException("Expected " + plays + " plays: " + all.encode());
            }
            int browsed = lake.json("/api/topics/music", lake.key()).getInteger("total");
            if (browsed != plays) {
                throw new IOException("Expected " + plays + " plays on the Music page, not " + browsed + ".");
            }
            result.put("plays", plays).put("records", records).put("tracks", all.getInteger("total_tracks"));
            ReferenceTable database = ReferenceTable.ofItems(postgres);
            compareQuery("year", FIRST_YEAR + YEARS - 1, lake, database);
            compareQuery("all_time", FIRST_YEAR, lake, database);
            put("peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
        }
    }

    /** Each limit makes a question that is not in the cache. */
    private void compareQuery(String name, int fromYear, LakeProcess lake, ReferenceTable database)
            throws IOException, InterruptedException {
        List<double[]> runs = new ArrayList<>();
        for (int i = 1; i <= RUNS; i++) {
            double api = lake.seconds("/api/listening?from=" + fromYear + "-01-01&limit=" + i);
            double page = lake.seconds("/api/topics/music?from=" + fromYear + "-01-01");
            long start = System.nanoTime();
            database.run("select people[1], title, count(*) from item where t >= '" + fromYear
                    + "-01-01' group by 1, 2 order by 3 desc limit 10");
            runs.add(new double[] {api, (System.nanoTime() - start) / 1e9, page});
        }
        put(name + "_ms", 1000 * median(runs, run -> run[0]));
        put(name + "_sql_ms", 1000 * median(runs, run -> run[1]));
        put(name + "_page_ms", 1000 * median(runs, run -> run[2]));
    }
}
