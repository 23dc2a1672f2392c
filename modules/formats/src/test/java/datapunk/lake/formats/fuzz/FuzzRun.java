package datapunk.lake.formats.fuzz;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Gives a reader the files of a target. It must not throw, run out of memory, take too long or write too much.
 *
 * <p>Jazzer first collects small inputs that reach different code. These are then amplified in another process, because
 * measuring the coverage makes a reader too slow for large files, and its time meaningless.
 */
public final class FuzzRun {
    private static final Duration MAX_CPU_TIME = Duration.ofSeconds(5);

    private static final long MAX_WRITTEN_CHARS = 64 << 20;

    private static FuzzTarget target;
    private static List<FormatReader> readers;

    private FuzzRun() {}

    /** Takes the name of a target. */
    public static void fuzzerInitialize(String[] arguments) {
        target = FuzzTarget.valueOf(arguments[0]);

        FormatReaders all = FormatReaders.standard();
        readers = target.listFormats().stream()
                .map(format -> all.named(format).orElseThrow())
                .toList();
    }

    /** Reads the file that an input of Jazzer stands for. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        read(target.createFile(input, new Amplifier(Arrays.hashCode(input), false)));
    }

    /** Amplifies Jazzer's inputs. Takes the name of a target, the folder of its inputs, and the number of seconds. */
    public static void main(String[] arguments) throws IOException {
        fuzzerInitialize(arguments);
        List<Path> corpus;
        try (Stream<Path> files = Files.list(Path.of(arguments[1]))) {
            corpus = files.sorted().toList();
        }
        List<byte[]> seeds = target.listSeeds();
        Instant end = Instant.now().plusSeconds(Long.parseLong(arguments[2]));
        int run = 0;
        for (; Instant.now().isBefore(end); run++) {
            var amplifier = new Amplifier(new SplittableRandom(31L * corpus.size() + run).nextLong(), true);
            // Most mutated inputs are damaged early, so the intact ones get half of the runs.
            byte[] input = run % 2 == 0
                    ? seeds.get(amplifier.choose(seeds.size()))
                    : Files.readAllBytes(corpus.get(amplifier.choose(corpus.size())));
            byte[] file = target.createFile(input, amplifier);
            Files.write(Path.of("last-amplified"), file);
            read(file);
        }
        System.out.println("Amplified inputs: " + run);
    }

    private static void read(byte[] file) throws IOException {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        var head = new ContentHead(Arrays.copyOf(file, Math.min(file.length, ContentHead.LENGTH)));
        FormatReader reader = readers.stream()
                .max(Comparator.comparingInt(one -> one.certainty(head)))
                .orElseThrow();
        reader.read(Content.of(new ByteArrayInputStream(file)), new MeasuringSink());
        var time = Duration.ofNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start);
        if (time.compareTo(MAX_CPU_TIME) > 0) {
            throw new AssertionError("Reading " + file.length + " bytes took " + time);
        }
    }

    private static final class MeasuringSink implements Sink {
        private long written;

        @Override
        public void record(SourceRecord record) {
            if (record instanceof ItemRecord item) {
                written += item.texts().title().length()
                        + item.texts().body().length()
                        + String.valueOf(item.attributes()).length();
                if (written > MAX_WRITTEN_CHARS) {
                    throw new AssertionError("The records have more than " + MAX_WRITTEN_CHARS + " characters.");
                }
            }
        }

        @Override
        public void count(String name, long count) {}

        @Override
        public void reject(String reason, String field, long position, String fragment) {}

        @Override
        public void partial(String why) {}
    }
}
