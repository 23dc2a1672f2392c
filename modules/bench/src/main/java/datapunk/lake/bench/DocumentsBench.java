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
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how soon imported PDFs are found by their text. */
@Command(
        name = "documents",
        description = "Import PDFs until search finds their text, and compare with pdftotext.",
        mixinStandardHelpOptions = true)
final class DocumentsBench extends ServerBench {
    private static final int SAMPLE_MILLIS = 500;
    private static final Duration LIMIT = Duration.ofMinutes(30);

    @Option(names = "--files", defaultValue = "2000", description = "Number of PDFs (${DEFAULT-VALUE}).")
    private int count;

    @Option(names = "--from", description = "Use copies of the PDFs in this folder instead of generated ones.")
    private @Nullable Path originals;

    private double childMegabytes;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--files", count, 1, 100_000);
        Path invoices = Files.createDirectory(folder.resolve("invoices"));
        List<Path> files = originals == null ? Invoices.write(invoices, count) : copy(originals, invoices);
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

    private List<Path> copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            List<Path> pdfs = all.filter(file -> file.toString().endsWith(".pdf"))
                    .sorted()
                    .toList();
            check("The number of PDFs in --from", pdfs.size(), 1, Integer.MAX_VALUE);
            List<Path> copies = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Path copy =
                        Files.write(to.resolve("scan-" + i + ".pdf"), Files.readAllBytes(pdfs.get(i % pdfs.size())));
                copies.add(Files.writeString(copy, "\n%" + i + "\n", StandardOpenOption.APPEND));
            }
            return copies;
        }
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
            sampleChildren(lake);
            lake.pause(SAMPLE_MILLIS);
        }
        return (System.nanoTime() - start) / 1e9;
    }

    /** Real files share no word but that of their names, so the index must also be current. */
    private long countFound(LakeProcess lake) throws IOException, InterruptedException {
        JsonObject found = lake.json(
                "/api/search?mode=words&limit=1&q=" + (originals == null ? Invoices.LAST_WORD : "scan"), lake.key());
        return found.getBoolean("indexing") ? 0 : found.getLong("total");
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
