package datapunk.lake.bench.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;

/** CPU time and memory of processes, read from {@code /proc} (Linux, proc(5)). */
public final class Cpu {
    private static final double TICKS_PER_SECOND = 100;
    /** Time until the CPU of an ended backend is added to that of its parent. */
    private static final long SETTLE_NANOS = 500_000_000;

    private static final int PPID = 1;
    private static final int UTIME = 11;

    private Cpu() {}

    /** CPU seconds of one process. */
    public static double ofProcess(long pid) {
        String[] f = stat(Path.of("/proc/" + pid));
        return f.length == 0 ? 0 : ticks(f, 2) / TICKS_PER_SECOND;
    }

    /** CPU seconds of a server process and all its children, running or ended. */
    public static double ofServer(long pid) {
        String[] own = stat(Path.of("/proc/" + pid));
        double sum = own.length == 0 ? 0 : ticks(own, 4);
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                String[] f = stat(process);
                if (f.length > 0 && Long.parseLong(f[PPID]) == pid) {
                    sum += ticks(f, 2);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sum / TICKS_PER_SECOND;
    }

    private static double ticks(String[] f, int fields) {
        double sum = 0;
        for (int i = UTIME; i < UTIME + fields; i++) {
            sum += Long.parseLong(f[i]);
        }
        return sum;
    }

    /** The fields after the program's name; empty if the process has ended. */
    private static String[] stat(Path process) {
        try {
            String text = Files.readString(process.resolve("stat"));
            return text.substring(text.lastIndexOf(')') + 2).split(" ", -1);
        } catch (IOException e) {
            return new String[0];
        }
    }

    /** Largest resident set of a process so far, MiB. */
    public static double peakMegabytes(long pid) {
        return readMegabytes(pid, "VmHWM:");
    }

    /** Current resident set of a process, MiB. */
    public static double residentMegabytes(long pid) {
        return readMegabytes(pid, "VmRSS:");
    }

    private static double readMegabytes(long pid, String field) {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
                if (line.startsWith(field)) {
                    return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
                }
            }
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Wall seconds of some work, and the CPU seconds of PostgreSQL and of the lake. */
    public record Cost(double wall, double database, double java) {
        /** CPU seconds of both together. */
        public double cpu() {
            return database + java;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%.2f s wall, CPU %.2f s (JVM %.2f, PostgreSQL %.2f)", wall, cpu(), java, database);
        }
    }

    /** Work that is measured. */
    public interface Work {
        /** Does it. */
        void run() throws IOException, InterruptedException;
    }

    /** Runs some work and measures it. {@code java} is the process ID of the lake, or 0 for none. */
    public static Cost of(long postgres, long java, Work work) throws IOException, InterruptedException {
        double database = ofServer(postgres);
        double jvm = java == 0 ? 0 : ofProcess(java);
        long startNanos = System.nanoTime();
        work.run();
        double wall = (System.nanoTime() - startNanos) / 1e9;
        LockSupport.parkNanos(SETTLE_NANOS);
        return new Cost(wall, ofServer(postgres) - database, java == 0 ? 0 : ofProcess(java) - jvm);
    }

    /** Measures again and again, so that it is known later what some part of the work had cost. */
    public static final class Samples {
        private final long postgres;
        private final long java;
        private final TreeMap<Long, Cost> taken = new TreeMap<>();

        /** Begins now. */
        public Samples(long postgres, long java) {
            this.postgres = postgres;
            this.java = java;
            take();
        }

        /** Measures now. */
        public void take() {
            taken.put(System.nanoTime(), new Cost(0, ofServer(postgres), ofProcess(java)));
        }

        /** The cost up to a moment, with the CPU time interpolated between two measurements. */
        public Cost until(Instant moment) {
            long end =
                    System.nanoTime() - Duration.between(moment, Instant.now()).toNanos();
            long within = Math.clamp(end, taken.firstKey(), taken.lastKey());
            var before = taken.floorEntry(within);
            var after = taken.ceilingEntry(within);
            double share = (double) (within - before.getKey()) / Math.max(1, after.getKey() - before.getKey());
            ToDoubleFunction<ToDoubleFunction<Cost>> used = part -> (1 - share) * part.applyAsDouble(before.getValue())
                    + share * part.applyAsDouble(after.getValue())
                    - part.applyAsDouble(taken.firstEntry().getValue());
            return new Cost(
                    (within - taken.firstKey()) / 1e9,
                    used.applyAsDouble(Cost::database),
                    used.applyAsDouble(Cost::java));
        }
    }
}
