package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.process.LakeProcess.StartedImport;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.bus.cache.RegionStatus.Comparison;
import datapunk.lake.sample.TextTakeout;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Imports a Takeout of N records, half visits to web pages and half notes in a file each, through a freshly started lake,
 * and compares with psql's binary COPY of the same rows into a table with the same indexes. With {@code --payments}, it imports bank statements.
 */
@Command(
        name = "records",
        description =
                "Import a Takeout of N web visits and notes and compare with psql's binary COPY of the same rows.",
        mixinStandardHelpOptions = true)
final class RecordsBench extends ImportBench {
    private static final String TABLES = "'item', 'item_day', 'support', 'day_change'";
    private static final int MAX_PAYMENTS = 1_000_000;

    @Option(names = "--records", defaultValue = "1000000", description = "Records (${DEFAULT-VALUE}).")
    private long records;

    @Option(names = "--web-pages", description = "Also add each note as a web page, as a real Takeout does.")
    private boolean webPages;

    @Option(
            names = "--new-lakes",
            defaultValue = "3",
            description = "Pairs of a cold import and the newer export; the median is used (${DEFAULT-VALUE}).")
    private int newLakes = 3;

    @Option(
            names = "--payments",
            defaultValue = "0",
            description = "Import statements with this many payments, and ten times as many, instead of the Takeout.")
    private int payments;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--new-lakes", newLakes, 1, 99);
        check("--payments", payments, 0, MAX_PAYMENTS);
        if (payments > 0) {
            measurePayments(folder, postgres);
        } else {
            measureTakeout(folder, postgres);
        }
    }

    private void measurePayments(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        for (LongStatement format : LongStatement.values()) {
            Path file = folder.resolve(format.nameFile());
            String prefix = "payments_" + format.name().toLowerCase(Locale.ROOT);
            write(file, out -> format.write(payments, out));
            Cpu.Cost cold;
            try (var lake = startEmpty(folder, postgres, "new_lake", "", List.of())) {
                cold = importAndUndo(format + ", cold", lake, postgres, payments, file);
                Cpu.Cost warm = timed(format + ", warm", lake, postgres, payments, () -> lake.importFile(file));
                put(prefix + "_cold_cpu_s", cold.cpu());
                put(prefix + "_warm_cpu_s", warm.cpu());
            }
            write(file, out -> format.write(10 * payments, out));
            try (var lake = startEmpty(folder, postgres, "new_lake", "", List.of())) {
                Cpu.Cost tenfold =
                        timed(format + ", tenfold", lake, postgres, 10L * payments, () -> lake.importFile(file));
                put(prefix + "_tenfold_cpu_ratio", tenfold.cpu() / cold.cpu());
                put(prefix + "_tenfold_wall_ratio", tenfold.wall() / cold.wall());
            }
            Files.delete(file);
        }
    }

    private void measureTakeout(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        Path zip = folder.resolve("takeout-first.zip");
        Path newer = folder.resolve("takeout-newer.zip");
        say("writing " + records + " records");
        var size = new TextTakeout.Size(records - records / 2, records / 2, webPages);
        write(zip, out -> TextTakeout.write(size, out));
        write(newer, out -> TextTakeout.writeWithOverlap(size, out));
        var reference = ReferenceTable.ofItems(postgres);
        Path rows = folder.resolve("rows.bin");
        List<Double> overlapRatios = new ArrayList<>();
        for (int i = 1; i < newLakes; i++) {
            overlapRatios.add(overlapRatio(folder, postgres, size.records(), zip, newer));
        }
        Cpu.Cost first;
        try (var lake = start(folder, postgres)) {
            first = timed("first import, cold", lake, postgres, size.records(), () -> lake.importFile(zip));
            reference.export("item", rows);
            sizes(reference);
            Cpu.Cost same = timed("the same file again", lake, postgres, size.records(), () -> lake.importFile(zip));
            latency(lake);
            List<StartedImport> overlapping = new ArrayList<>();
            Cpu.Cost overlap = timed(
                    "a newer export, 90% duplicates",
                    lake, postgres, size.records(), () -> {
                        overlapping.add(lake.importFile(newer));
                        return overlapping.getFirst();
                    });
            overlapRatios.add(overlap.wall() / first.wall());
            Cpu.Cost undoNewer = Cpu.of(
                    postgres.pid(),
                    lake.pid(),
                    () -> lake.undo(overlapping.getFirst().id()));
            say("undo of the newer export: " + undoNewer);
            undoAll(lake, postgres, first);
            result.put("records", records);
            result.put("same_file_ratio", rounded(same.wall() / first.wall()));
            result.put("overlap_ratio", rounded(median(overlapRatios, ratio -> ratio)));
            result.put("peak_rss_mb", rounded(Cpu.peakMegabytes(lake.pid())));
        }
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            Measured load = () -> importAndUndo("first import again", lake, postgres, size.records(), zip);
            load.run();
            Comparison warm = compare(reference, postgres, rows, load);
            result.put("copy_wall_s", rounded(warm.copy().wall()));
            result.put("wall_ratio_to_copy", rounded(warm.wallRatio()));
            result.put("cpu_ratio_to_copy", rounded(warm.cpuRatio()));
            result.put(
                    "cold_wall_ratio_to_copy",
                    rounded(first.wall() / warm.copy().wall()));
            result.put(
                    "cold_cpu_ratio_to_copy", rounded(first.cpu() / warm.copy().cpu()));
        }
    }

    /** The time of the newer export ÷ that of the first import, in a lake of its own. */
    private double overlapRatio(Path folder, PrivatePostgres postgres, long read, Path zip, Path newer)
            throws IOException, InterruptedException {
        double ratio;
        try (var lake = startEmpty(folder, postgres, "new_lake", "", List.of())) {
            Cpu.Cost first = timed("first import, cold", lake, postgres, read, () -> lake.importFile(zip));
            new SearchClient(lake).awaitWords(records);
            Cpu.Cost overlap =
                    timed("a newer export, 90% duplicates", lake, postgres, read, () -> lake.importFile(newer));
            ratio = overlap.wall() / first.wall();
        }
        ReferenceTable.ofItems(postgres).run("drop database new_lake with (force)");
        return ratio;
    }

    /** Undoes the imports that are left; the last one removes everything. */
    private void undoAll(LakeProcess lake, PrivatePostgres postgres, Cpu.Cost first)
            throws IOException, InterruptedException {
        Cpu.Cost longest = new Cpu.Cost(0, 0, 0);
        for (Object entry : lake.json("/api/imports", lake.key()).getJsonArray("imports")) {
            var ledger = (JsonObject) entry;
            if ("done".equals(ledger.getString("status"))) {
                Cpu.Cost undo = Cpu.of(postgres.pid(), lake.pid(), () -> lake.undo(ledger.getString("id")));
                longest = undo.wall() > longest.wall() ? undo : longest;
            }
        }
        say("undo of everything: " + longest);
        result.put("undo_ratio", rounded(longest.wall() / first.wall()));
    }

    private void sizes(ReferenceTable reference) {
        reference.run("checkpoint");
        long bytes = reference.number("select sum(pg_total_relation_size(c.oid)) from pg_class c where relkind = 'r'"
                + " and relname in (" + TABLES + ")");
        long text = reference.number("select sum(coalesce(octet_length(title), 0) + coalesce(octet_length(body), 0)"
                + " + coalesce(octet_length(array_to_string(people || links || media, '')), 0)) from item");
        result.put("bytes_per_record", rounded((double) bytes / records));
        result.put("text_bytes_per_record", rounded((double) text / records));
        result.put("bytes_per_record_limit", rounded(1.3 * text / records + 260));
    }

    /** Waits for the word index, which takes both cores for a while. Embedding takes hours, and goes on. */
    private void latency(LakeProcess lake) throws IOException, InterruptedException {
        new SearchClient(lake).awaitWords(records);
        LocalDate last = LocalDate.parse(lake.json("/api/shapes?order=newest&limit=1", lake.key())
                .getJsonArray("features")
                .getJsonObject(0)
                .getJsonObject("properties")
                .getString("start")
                .substring(0, 10));
        ReadLatency.p95(lake, result, ImportBench::say, "day_ms", i -> "/api/days/" + last.minusDays(i + 1L));
        ReadLatency.p95(
                lake,
                result,
                ImportBench::say,
                "newest_ms",
                i -> "/api/shapes?kind=note&order=newest&limit=50&to=" + last.minusDays(i));
    }
}
