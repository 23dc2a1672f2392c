package datapunk.lake.bench.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The peak resident memory of a process without its mapped index files, from {@code /proc} (Linux). */
final class MemoryWatch implements AutoCloseable {
    private static final int SAMPLE_MILLIS = 20;

    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong peakAnonymousKb = new AtomicLong();
    private final Path process;

    MemoryWatch(long pid) {
        process = Path.of("/proc", Long.toString(pid));
        var _ = sampler.scheduleWithFixedDelay(this::sample, 0, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void sample() {
        try {
            for (String line : Files.readAllLines(process.resolve("status"))) {
                if (line.startsWith("RssAnon:")) {
                    peakAnonymousKb.accumulateAndGet(kilobytes(line), Math::max);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The highest anonymous memory so far, plus the resident pages of all files outside the index folder, in MiB. */
    double peakMegabytes(Path index) throws IOException {
        sample();
        long files = fileKilobytes(Files.readAllLines(process.resolve("smaps")), index.toRealPath());
        return (peakAnonymousKb.get() + files) / 1024.0;
    }

    static long fileKilobytes(List<String> smaps, Path excluded) {
        long sum = 0;
        boolean counts = false;
        for (String line : smaps) {
            if (line.matches("\\p{XDigit}+-\\p{XDigit}+ .*")) {
                counts = !line.contains(" " + excluded + "/");
            } else if (counts && line.startsWith("Rss:")) {
                sum += kilobytes(line);
            } else if (counts && line.startsWith("Anonymous:")) {
                sum -= kilobytes(line);
            }
        }
        return sum;
    }

    private static long kilobytes(String line) {
        return Long.parseLong(line.replaceAll("\\D", ""));
    }

    @Override
    public void close() {
        sampler.shutdownNow();
    }
}
