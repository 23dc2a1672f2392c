package datapunk.lake.bench.formats;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.SourceRecord;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads a long content of each format into an empty sink, and the same bytes with the plain parser of the format. */
@Command(
        name = "formats",
        description = "Measure how fast each format is read, compared with a plain parser on the same bytes.",
        mixinStandardHelpOptions = true)
public final class FormatsBench implements Callable<Integer> {
    /** So many rounds in a row without a better time end the measurement. */
    private static final int ROUNDS = 5;

    /** Some libraries need very long. */
    private static final double MOST_SECONDS = 10;

    private static final double NOTABLE = 0.97;
    private static final double GOAL = 0.5;
    /** Formats with a small file for each record, which cost what opening the file does, or with a benchmark of their own. */
    private static final Set<String> SMALL = Set.of(
            "bank-xlsx",
            "document",
            "eml",
            "google-fit-session",
            "google-keep",
            "google-photos-sidecar",
            "google-settings",
            "outlook-msg",
            "outlook-pst",
            "photo",
            "pkpass",
            "sound",
            "video");

    @Parameters(paramLabel = "FORMAT", description = "Only these formats.")
    private List<String> only = List.of();

    @Option(names = "--megabytes", defaultValue = "20", description = "Size of each test file (${DEFAULT-VALUE}).")
    private int megabytes;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    @Option(
            names = "--record",
            description = "Write the results to this file, from which docs/reference/formats.md is generated.")
    private Optional<Path> record = Optional.empty();

    private long records;

    @Override
    public Integer call() throws IOException {
        Path samples = Path.of(System.getProperty("lake.webroot"))
                .resolveSibling("modules/formats/src/test/resources/samples");
        var result = new JsonObject();
        var lines = new StringBuilder();
        try (Stream<Path> files = Files.list(samples)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                String format = name.substring(0, name.indexOf('.'));
                boolean isAsked = only.isEmpty() ? !SMALL.contains(format) : only.contains(format);
                if (isAsked && !result.containsKey(format)) {
                    JsonObject speed = measure(name, LongContent.of(name, Files.readAllBytes(file), megabytes << 20));
                    result.put(format, speed);
                    lines.append(format)
                            .append(',')
                            .append(speed.getLong("records_per_s"))
                            .append(',');
                    lines.append(speed.getDouble("reader_ratio", 0.0)).append('\n');
                }
            }
        }
        if (record.isPresent()) {
            Files.writeString(record.get(), lines);
        }
        if (json) {
            System.out.println(result.encode());
        }
        return 0;
    }

    private JsonObject measure(String name, byte[] content) throws IOException {
        String format = name.substring(0, name.indexOf('.'));
        FormatReader reader = FormatReaders.standard().all().stream()
                .filter(known -> known.format().equals(format))
                .findAny()
                .orElseThrow();
        double own = fastest(() -> {
            records = 0;
            reader.read(new Content(new ByteArrayInputStream(content), name, _ -> false), new EmptySink());
        });
        Optional<PlainParser> plain = PlainParser.of(name);
        var speed = new JsonObject().put("records_per_s", Math.round(records / own));
        if (plain.isPresent()) {
            double ratio = Math.round(100 * fastest(() -> plain.get().read(content)) / own) / 100.0;
            speed.put("reader_ratio", ratio);
        }
        System.err.println(String.format(
                Locale.ROOT,
                "%-26s %,12d records/s %8.1f MB/s  %s",
                reader.format(),
                speed.getLong("records_per_s"),
                content.length / own / 1e6,
                speed.containsKey("reader_ratio")
                        ? speed.getDouble("reader_ratio") + " of the plain parser"
                                + (speed.getDouble("reader_ratio") < GOAL ? ", below target" : "")
                        : ""));
        return speed;
    }

    /** Work that is measured. */
    private interface Work {
        void run() throws IOException;
    }

    /** CPU seconds of the fastest round. The first ones are slower, until Java has compiled everything. */
    private static double fastest(Work work) throws IOException {
        var threads = ManagementFactory.getThreadMXBean();
        double best = Double.MAX_VALUE;
        double sum = 0;
        for (int round = 0; round < ROUNDS && sum < MOST_SECONDS; round++) {
            long start = threads.getCurrentThreadCpuTime();
            work.run();
            double seconds = (threads.getCurrentThreadCpuTime() - start) / 1e9;
            sum += seconds;
            round = seconds < best * NOTABLE ? -1 : round;
            best = Math.min(best, seconds);
        }
        return best;
    }

    private final class EmptySink implements Sink {
        @Override
        public void record(SourceRecord added) {
            records++;
        }

        @Override
        public void count(String name, long count) {}

        @Override
        public void reject(String reason, String field, long position, String fragment) {
            records++;
        }

        @Override
        public void partial(String why) {
            throw new IllegalStateException(why);
        }
    }
}
