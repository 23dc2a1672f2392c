package datapunk.lake.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The CPU time of a lake's threads and of its PostgreSQL's processes, from Linux's scheduler statistics. Unlike {@link Cpu}, it is exact enough for a single request. It leaves out the JIT compiler.
 */
public record CpuSnapshot(Map<Path, Long> nanos) {
    private static final long NANOS_PER_TICK = 10_000_000;

    /** In proc(5), the user time of ended children is this far behind the program's name. Their system time follows. */
    private static final int CHILD_TIME = 13;

    /** Reads the times of these two processes. */
    public static CpuSnapshot take(long java, long postgres) throws IOException {
        List<Path> tasks = new ArrayList<>();
        try (var threads = Files.list(Path.of("/proc/" + java + "/task"))) {
            threads.filter(thread -> !read(thread.resolve("comm")).orElse("").contains(" Compiler"))
                    .forEach(tasks::add);
        }
        ProcessHandle.of(postgres)
                .orElseThrow()
                .children()
                .forEach(child -> tasks.add(Path.of("/proc/" + child.pid())));
        Map<Path, Long> nanos = new HashMap<>();
        for (Path task : tasks) {
            read(task.resolve("schedstat")).ifPresent(line -> nanos.put(task, Long.parseLong(line.split(" ", 2)[0])));
        }
        // The workers of a parallel query end with it.
        Path server = Path.of("/proc/" + postgres + "/stat");
        String[] fields = Files.readString(server).replaceFirst(".*\\) ", "").split(" ", -1);
        nanos.put(
                server, NANOS_PER_TICK * (Long.parseLong(fields[CHILD_TIME]) + Long.parseLong(fields[CHILD_TIME + 1])));
        return new CpuSnapshot(nanos);
    }

    /** Returns the CPU time since an earlier snapshot. */
    public double countMillisSince(CpuSnapshot earlier) {
        return nanos.entrySet().stream()
                        .mapToLong(task -> task.getValue() - earlier.nanos.getOrDefault(task.getKey(), 0L))
                        .sum()
                / 1e6;
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException _) {
            return Optional.empty(); // The thread or process has ended.
        }
    }
}
