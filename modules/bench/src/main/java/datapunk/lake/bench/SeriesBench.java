package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.sample.HeartRates;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Imports N heart rates, about one a minute, and measures their size and how long answers take over HTTP. */
@Command(
        name = "series",
        description = "Import N heart rate samples, one per minute, and measure storage size and query latency.",
        mixinStandardHelpOptions = true)
final class SeriesBench extends ImportBench {
    private static final LocalDate FIRST = LocalDate.of(2014, 1, 1);
    private static final int PER_DAY = 1440;
    private static final String TABLES = "'series', 'rollup', 'support', 'day_change'";

    @Option(names = "--measurements", defaultValue = "5000000", description = "Number of samples (${DEFAULT-VALUE}).")
    private long measurements;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        Path file = folder.resolve("heart-rates.tcx");
        say("writing " + measurements + " heart rates");
        write(file, out -> HeartRates.write(measurements, out));
        var database = ReferenceTable.ofPoints(postgres);
        try (var lake = start(folder, postgres)) {
            long records = measurements + 1; // the workout that they belong to
            Cpu.Cost first = timed("import", lake, postgres, records, () -> lake.importFile(file));
            database.run("checkpoint");
            long bytes = database.number("select sum(pg_total_relation_size(c.oid)) from pg_class c"
                    + " where relkind = 'r' and relname in (" + TABLES + ")");
            result.put("measurements", measurements);
            result.put("measurements_per_s", Math.round(measurements / first.wall()));
            result.put("bytes_per_measurement", rounded((double) bytes / measurements));
            int days = (int) (measurements / PER_DAY);
            ReadLatency.p95(lake, result, ImportBench::say, "day_ms", i -> series("none", i % days, 1, i));
            ReadLatency.p95(
                    lake, result, ImportBench::say, "year_by_day_ms", i -> series("day", i % (days - 366), 365, i));
            result.put("peak_rss_mb", rounded(Cpu.peakMegabytes(lake.pid())));
        }
    }

    /** A question of its own for each number, so that no answer comes from the cache. */
    private static String series(String by, int firstDay, int days, int number) {
        LocalDate from = FIRST.plusDays(firstDay);
        return "/api/series?kind=heart_rate&by=" + by + "&from=" + from + "T00:00:00." + (100 + number % 900) + "Z&to="
                + from.plusDays(days) + "&zone=" + (number % 2 == 0 ? "Europe/Berlin" : "UTC");
    }
}
