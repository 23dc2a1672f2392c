package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.testkit.FileTree;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Imports a large file and one of a tenth of its size, each into an empty lake. If both need the same memory, it does not
 * depend on the size; see {@link LargeBench}.
 */
abstract class LargeFileBench extends ServerBench {
    private static final long MEGABYTE = 1_000_000;

    @Option(names = "--megabytes", defaultValue = "2000", description = "Size of the file (${DEFAULT-VALUE}).")
    private int megabytes;

    @Option(names = "--from", paramLabel = "FILE", description = "Measure this file instead.")
    private @Nullable Path from;

    /** Writes a file of at least so many bytes, and returns its number of records. */
    abstract long write(Path file, long bytes) throws IOException;

    /** Runs the program that the import is compared with. It may write into the folder. */
    abstract void runBaseline(Path file, Path folder) throws IOException, InterruptedException;

    /** Waits until the attachments can be opened, and opens one. */
    abstract void awaitAttachments(LakeProcess lake) throws IOException, InterruptedException;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--megabytes", megabytes, 10, 100_000);
        settings.put("LAKE_SEARCH_MEANING", "false");
        if (from != null) {
            measure("", from.toAbsolutePath(), folder, postgres);
            return;
        }
        Path file = folder.resolve("generated");
        for (String prefix : List.of("tenth_", "")) {
            long records = write(file, megabytes * MEGABYTE / (prefix.isEmpty() ? 1 : 10));
            long stored = measure(prefix, file, folder, postgres);
            if (stored != records) {
                throw new IOException("The import stored " + stored + " of " + records + " records.");
            }
        }
    }

    /** Returns the number of stored records. */
    private long measure(String prefix, Path file, Path folder, PrivatePostgres postgres)
            throws IOException, InterruptedException {
        put(prefix + "megabytes", (double) Files.size(file) / MEGABYTE);
        Path output = Files.createDirectory(folder.resolve("baseline"));
        long start = System.nanoTime();
        runBaseline(file, output);
        put(prefix + "baseline_s", (System.nanoTime() - start) / 1e9);
        FileTree.delete(output);
        Path own = Files.createDirectory(folder.resolve(prefix + "file"));
        ReferenceTable.ofPoints(postgres).run("create database " + prefix + "file");
        try (var lake = startWithWholeHeap(own, postgres.url().replaceFirst("[^/]*$", prefix + "file"))) {
            start = System.nanoTime();
            JsonObject ledger = lake.awaitEnd(lake.importFile(file));
            if (!"done".equals(ledger.getString("status"))) {
                throw new IOException("The import has failed: " + ledger);
            }
            put(prefix + "import_s", (System.nanoTime() - start) / 1e9);
            put(prefix + "records", ledger.getDouble("stored"));
            lake.awaitDerived(lake.key());
            awaitAttachments(lake);
            put(prefix + "with_attachments_s", (System.nanoTime() - start) / 1e9);
            put(prefix + "peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
            return ledger.getLong("stored");
        } finally {
            FileTree.delete(own);
        }
    }
}
