package datapunk.lake.bench;

import datapunk.lake.bench.large.LargeContent;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.testkit.FileTree;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Imports very large files, each into an empty lake. Before that a tenth of each is imported into another one: if both need
 * the same memory, it does not depend on the size. For that both have the whole heap from the start, because Java would
 * else take more of it the longer it runs.
 */
@Command(
        name = "large",
        description = "Import very large files and compare memory use with files a tenth of the size.",
        mixinStandardHelpOptions = true)
final class LargeBench extends ImportBench {

    private static final int TENTH = 10;
    private static final double QUICK = 0.001;

    @Option(
            names = "--contents",
            split = ",",
            defaultValue = "MAILS,VISITS,HEALTH,ARCHIVE",
            description = "What to import (${DEFAULT-VALUE}).")
    private List<LargeContent> contents = List.of();

    @Option(names = "--share", defaultValue = "1", description = "Fraction of the full size (${DEFAULT-VALUE}).")
    private double share;

    @Option(names = "--quick", description = "Use a thousandth of the full size.")
    private boolean quick;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        double size = quick ? QUICK : share;
        for (LargeContent content : contents) {
            JsonObject tenth = measure(content, size / TENTH, folder, postgres);
            JsonObject whole = measure(content, size, folder, postgres);
            whole.put("peak_rss_mb_of_tenth", tenth.getLong("peak_rss_mb"));
            result.put(content.name().toLowerCase(Locale.ROOT), whole);
        }
    }

    /** Writes the files, imports them into an empty lake, and deletes both. */
    private JsonObject measure(LargeContent content, double size, Path folder, PrivatePostgres postgres)
            throws IOException, InterruptedException {
        var server = ReferenceTable.ofPoints(postgres);
        Path files = Files.createDirectory(folder.resolve("files"));
        Path lakes = Files.createDirectory(folder.resolve("lake"));
        server.run("create database large");
        try {
            LargeContent.Written written = content.write(files, size);
            try (var lake = startWithWholeHeap(lakes, postgres.url().replaceFirst("[^/]*$", "large"))) {
                return measure(content, written, lake, postgres);
            }
        } finally {
            server.run("drop database large with (force)");
            FileTree.delete(lakes);
            FileTree.delete(files);
        }
    }

    private static JsonObject measure(
            LargeContent content, LargeContent.Written written, LakeProcess lake, PrivatePostgres postgres)
            throws IOException, InterruptedException {
        var ended = new AtomicReference<>(new JsonObject());
        Cpu.Cost cost =
                Cpu.of(postgres.pid(), lake.pid(), () -> ended.set(lake.awaitEnd(lake.importFiles(written.files()))));
        JsonObject ledger = ended.get();
        long found = ledger.getLong("read");
        long kept = ledger.getLong("stored") + ledger.getLong("superseded");
        long others = ledger.getLong("duplicate") + ledger.getLong("rejected");
        if (!"done".equals(ledger.getString("status")) || found != written.records() || found != kept + others) {
            throw new IOException(
                    "the import did not account for " + written.records() + " records: " + ledger.encode());
        }
        JsonObject measured = new JsonObject()
                .put("megabytes", Math.round(written.bytes() / 1e6))
                .put("records_found", found)
                .put("records_kept", kept)
                .put("seconds", rounded(cost.wall()))
                .put("cpu_seconds", rounded(cost.cpu()))
                .put("records_per_s", Math.round(found / cost.wall()))
                .put("peak_rss_mb", Math.round(Cpu.peakMegabytes(lake.pid())));
        say(content.name().toLowerCase(Locale.ROOT) + ": " + measured.encode());
        return measured;
    }
}
