package datapunk.lake.bench;

import datapunk.lake.bench.media.Invoices;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how soon imported PDFs are found by their text. */
@Command(
        name = "documents",
        description = "Import PDFs until search finds their text, and compare with pdftotext.",
        mixinStandardHelpOptions = true)
final class DocumentsBench extends ServerBench {
    private static final int SAMPLE_MILLIS = 100;
    private static final int SAMPLES_PER_POLL = 3;
    private static final Duration LIMIT = Duration.ofMinutes(30);

    @Option(names = "--files", defaultValue = "2000", description = "Number of PDFs (${DEFAULT-VALUE}).")
    private int count;

    private double childMegabytes;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--files", count, 1, 100_000);
        Path invoices = Files.createDirectory(folder.resolve("invoices"));
        List<Path> files = Invoices.write(invoices, count);
        Path list = Files.writeString(
                folder.resolve("list"), files.stream().map(Path::toString).collect(Collectors.joining("\0")));
        double before = timeBaseline(list);
        double seconds;
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            seconds = timeImport(lake, invoices);
            put("children_rss_mb", childMegabytes);
            put("peak_rss_mb", Cpu.peakMegabytes(lake.pid()) + childMegabytes);
        }
        double baseline = (before + timeBaseline(list)) / 2;
        put("files", count);
        put("searchable_s", seconds);
        put("pdftotext_s", baseline);
        put("extract_ratio", seconds / baseline);
    }

    private static double timeBaseline(Path list) throws IOException, InterruptedException {
        String cores = "-P" + Runtime.getRuntime().availableProcessors();
        long start = System.nanoTime();
        Process process = new ProcessBuilder("xargs", "-0", cores, "-I{}", "pdftotext", "-layout", "{}", "-")
                .redirectInput(list.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (process.waitFor() != 0) {
            throw new IOException("pdftotext has failed. Install poppler-utils.");
        }
        return (System.nanoTime() - start) / 1e9;
    }

    private double timeImport(LakeProcess lake, Path invoices) throws IOException, InterruptedException {
        long start = System.nanoTime();
        JsonObject ledger = lake.awaitEnd(lake.importFile(invoices));
        if (ledger.getLong("stored") != count) {
            throw new IOException("The PDFs were not imported: " + ledger);
        }
        put("import_s", (System.nanoTime() - start) / 1e9);
        while (lake.json("/api/documents/status", lake.key()).getLong("pending") > 0 || countFound(lake) < count) {
            if (System.nanoTime() - start > LIMIT.toNanos()) {
                throw new IOException("Search finds only " + countFound(lake) + " of " + count + " PDFs.");
            }
            for (int i = 0; i < SAMPLES_PER_POLL; i++) {
                sampleChildren(lake);
                lake.pause(SAMPLE_MILLIS);
            }
        }
        return (System.nanoTime() - start) / 1e9;
    }

    private static long countFound(LakeProcess lake) throws IOException, InterruptedException {
        return lake.json("/api/search?mode=words&limit=1&q=" + Invoices.LAST_WORD, lake.key())
                .getLong("total");
    }

    private void sampleChildren(LakeProcess lake) {
        double sum = ProcessHandle.of(lake.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .mapToDouble(DocumentsBench::readMegabytes)
                .sum();
        childMegabytes = Math.max(childMegabytes, sum);
    }

    /** Until a new child has loaded its program, it reports the memory of the JVM. */
    private static double readMegabytes(ProcessHandle child) {
        try {
            return child.info()
                            .command()
                            .filter(path -> !path.endsWith("/java"))
                            .isPresent()
                    ? Cpu.peakMegabytes(child.pid())
                    : 0;
        } catch (UncheckedIOException _) {
            return 0; // It has ended.
        }
    }
}
