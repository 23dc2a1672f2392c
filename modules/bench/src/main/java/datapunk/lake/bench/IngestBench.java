package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bus.cache.RegionStatus.Comparison;
import datapunk.lake.formats.Content;
import datapunk.lake.sample.RecordsFile;
import datapunk.lake.sample.ReferenceRows;
import datapunk.lake.servers.PrivatePostgres;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Imports a Records.json of N points through a freshly started lake and compares with psql's binary COPY of the same
 * rows into an indexed table of the same server in the same run.
 */
@Command(
        name = "ingest",
        description = "Import a Records.json of N points and compare with psql's binary COPY of the same rows.",
        mixinStandardHelpOptions = true)
final class IngestBench extends ImportBench {
    private static final String SECOND_TOKEN = "bench-token-of-the-second-account-0123456789";

    @Option(
            names = "--points",
            defaultValue = "1000000",
            description = "Points, at most 10 million (${DEFAULT-VALUE}).")
    private long points;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        Path zip = folder.resolve("takeout-first.zip");
        Path newer = folder.resolve("takeout-newer.zip");
        Path rows = folder.resolve("points.bin");
        say("writing " + points + " points");
        zip(zip, out -> RecordsFile.write(points, out));
        zip(newer, out -> RecordsFile.writeWithOverlap(points, out));
        try (var out = new BufferedOutputStream(Files.newOutputStream(rows), 1 << 20)) {
            ReferenceRows.write(points, out);
        }
        var reference = ReferenceTable.ofPoints(postgres);
        Comparison cold = compare(reference, postgres, rows, () -> {
            try (var lake = startEmpty(folder, postgres, "cold", "", List.of())) {
                return timed("first import, cold", lake, postgres, points, () -> lake.importFile(zip));
            }
        });
        Cpu.Cost copy = cold.copy();
        result.put("cold_points_per_s", Math.round(points / cold.importWall()));
        result.put("cold_wall_ratio_to_copy", rounded(cold.wallRatio()));
        result.put("cold_cpu_ratio_to_copy", rounded(cold.cpuRatio()));
        reference.run("drop database cold with (force)");
        Files.delete(rows);
        long referenceBytes = reference.number("select pg_total_relation_size('points')");
        reference.run("drop table points; checkpoint");
        try (var lake = start(folder, postgres)) {
            imports(lake, postgres, reference, copy, List.of(zip, newer));
            result.put("bytes_per_point_reference", rounded((double) referenceBytes / points));
            result.put("peak_rss_mb", rounded(Cpu.peakMegabytes(lake.pid())));
            result.put("peak_heap_mb", rounded(metric(lake.metrics(), "lake_heap_peak_bytes") / 1048576));
        }
        try (var lake = start(folder, postgres)) {
            result.put("ready_s", rounded(lake.readySeconds()));
            say("start to ready, database running: " + result.getDouble("ready_s") + " s");
            ReadLatency.measure(lake, result, ImportBench::say);
            TilesWhileImporting.measure(lake, reference, zip, result);
        }
    }

    private void imports(
            LakeProcess lake, PrivatePostgres postgres, ReferenceTable reference, Cpu.Cost copy, List<Path> zips)
            throws IOException, InterruptedException {
        Cpu.Cost cold = timed("first import, cold", lake, postgres, points, () -> lake.importFile(zips.getFirst()));
        result.put("days_s", rounded(daysSeconds()));
        reference.run("checkpoint");
        long bytes = reference.number(
                "select sum(pg_total_relation_size(c.oid)) from pg_class c where relkind = 'r'"
                        + " and relname in ('block', 'support', 'cell_month', 'pyramid', 'item', 'item_day', 'series', 'pending')");
        long support = reference.number("select pg_relation_size('support')");
        Cpu.Cost same = timed("the same file again", lake, postgres, points, () -> lake.importFile(zips.getFirst()));
        Cpu.Cost overlap =
                timed("a newer export, 90% duplicates", lake, postgres, points, () -> lake.importFile(zips.getLast()));
        reference.run("insert into account (shard_key, name, token_hash) values (2, 'second'," + " encode(sha256('"
                + SECOND_TOKEN + "'), 'hex'))");
        String upload = lake.upload(zips.getFirst(), SECOND_TOKEN);
        reference.run("checkpoint");
        Cpu.Cost warm = timed(
                "first import of another account, warm",
                lake,
                postgres,
                points,
                () -> lake.importUpload(upload, SECOND_TOKEN));
        result.put("points", points);
        result.put("points_per_s", Math.round(points / warm.wall()));
        result.put("copy_wall_s", rounded(copy.wall()));
        result.put("copy_cpu_s", rounded(copy.cpu()));
        result.put("wall_ratio_to_copy", rounded(warm.wall() / copy.wall()));
        result.put("cpu_ratio_to_copy", rounded(warm.cpu() / copy.cpu()));
        result.put("same_file_ratio", rounded(same.wall() / cold.wall()));
        result.put("overlap_ratio", rounded(overlap.wall() / cold.wall()));
        result.put("bytes_per_point", rounded((double) bytes / points));
        result.put("support_bytes_per_point", rounded((double) support / points));
    }

    private static void zip(Path file, Content content) throws IOException {
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file), 1 << 20))) {
            zip.putNextEntry(new ZipEntry("Takeout/Location History (Timeline)/Records.json"));
            content.to(zip);
            zip.closeEntry();
        }
    }
}
