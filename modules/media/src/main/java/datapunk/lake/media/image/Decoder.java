package datapunk.lake.media.image;

import datapunk.lake.bus.Fault;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.media.catalogue.MediaFaults;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs a program on untrusted files, with limits on time and memory and without the lake's environment. */
public final class Decoder {
    /** The file in its folder that has all that a program printed. */
    static final String LOG = "errors";

    private static final long MEMORY_KIB = 1_500_000;
    private static final long CHECK_NANOS = 500_000_000;
    private static final int MAX_ERROR_BYTES = 4096;

    private static final List<String> INHERITED = List.of("PATH", "LD_LIBRARY_PATH", "LANG");

    private static final Pattern ASSIGNMENT = Pattern.compile("([A-Z_]+)=(.*)");

    private Decoder() {}

    /** How a program ended. {@code errors} is the start of what it printed, in lower case. */
    public record Exit(boolean succeeded, boolean timedOut, String errors) {
        /** Why it produced nothing. */
        public Fault fault() {
            if (timedOut) {
                return MediaFaults.TIMEOUT;
            }
            if (mentions("memory", "allocat", "too large", "exceed")) {
                return MediaFaults.TOO_LARGE;
            }
            return mentions(
                            "not a known",
                            "unsupported",
                            "not supported",
                            "blocked",
                            "not configured",
                            "no decod",
                            "unknown encoder")
                    ? MediaFaults.UNSUPPORTED
                    : MediaFaults.DAMAGED;
        }

        private boolean mentions(String... words) {
            return Stream.of(words).anyMatch(errors::contains);
        }
    }

    /**
     * Runs a command in a folder, at a low priority if nobody waits for it. As in a shell, words of the form
     * {@code NAME=value} before the program set environment variables.
     */
    public static Exit run(List<String> command, Path folder, Duration limit, boolean background) throws IOException {
        return run(command, folder, limit, background, () -> false);
    }

    /** The same, but the program is ended like one that timed out as soon as it is abandoned. */
    static Exit run(List<String> command, Path folder, Duration limit, boolean background, BooleanSupplier abandoned)
            throws IOException {
        // Some systems refuse a limit, which must not stop the program. CPU time also ends one that outlives the lake.
        long cpuSeconds = Runtime.getRuntime().availableProcessors() * (limit.toSeconds() + 1);
        List<String> words = new ArrayList<>(List.of(
                "/bin/sh",
                "-c",
                String.format(
                        Locale.ROOT,
                        "ulimit -c 0; ulimit -d %d 2>/dev/null; ulimit -t %d 2>/dev/null; exec nice -n %d \"$@\"",
                        MEMORY_KIB,
                        cpuSeconds,
                        background ? 10 : 0),
                "sh"));
        Map<String, String> variables = new HashMap<>();
        int program = 0;
        for (Matcher word = ASSIGNMENT.matcher("");
                word.reset(command.get(program)).matches();
                program++) {
            variables.put(word.group(1), word.group(2));
        }
        words.addAll(command.subList(program, command.size()));
        Path log = folder.resolve(LOG);
        var builder = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().retainAll(INHERITED);
        builder.environment().putAll(variables);
        builder.environment()
                .putAll(Map.of(
                        "VIPS_BLOCK_UNTRUSTED", "1",
                        "VIPS_CONCURRENCY", "1",
                        "VIPS_WARNING", "0",
                        "TMPDIR", folder.toAbsolutePath().toString()));
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            var hasEnded = new AtomicBoolean();
            CrashGuard.pause(() -> hasEnded.set(awaitEnd(process, limit, abandoned)));
            boolean ended = hasEnded.get();
            try (InputStream in = Files.newInputStream(log)) {
                String errors = new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.ISO_8859_1);
                if (errors.contains("No space left")) {
                    throw new IOException("No space left on device");
                }
                return new Exit(ended && process.exitValue() == 0, !ended, errors.toLowerCase(Locale.ROOT));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private static boolean awaitEnd(Process process, Duration limit, BooleanSupplier abandoned)
            throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (!process.waitFor(Math.min(end - System.nanoTime(), CHECK_NANOS), TimeUnit.NANOSECONDS)) {
            if (end - System.nanoTime() <= 0 || abandoned.getAsBoolean()) {
                return false;
            }
        }
        return true;
    }
}
