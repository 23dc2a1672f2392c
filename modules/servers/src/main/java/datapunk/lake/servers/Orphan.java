package datapunk.lake.servers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A server that still runs although its lake was killed. Found by its pid file, if it really serves this folder. */
final class Orphan {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private Orphan() {}

    /** Stops the orphan of the folder, if there is one, with each signal in turn. */
    static void stop(Path pidFile, Path folder, List<String> signals) throws IOException {
        Optional<ProcessHandle> orphan = find(pidFile, folder);
        if (orphan.isEmpty()) {
            return;
        }
        for (String signal : signals) {
            Shell.signal(orphan.get().pid(), signal);
            if (ended(orphan.get())) {
                return;
            }
        }
        throw new ServerException("Process " + orphan.get().pid() + " is still using " + folder
                + " and did not stop. Kill it, then start the lake again.");
    }

    /** Kills the processes with this argument, and their children. The workers of pgBackRest outlive it until their job is done. */
    static void killWorkers(String argument) {
        List<ProcessHandle> workers = ProcessHandle.allProcesses()
                .filter(handle -> handle.info().arguments().stream()
                        .anyMatch(arguments -> List.of(arguments).contains(argument)))
                .flatMap(handle -> Stream.concat(Stream.of(handle), handle.descendants()))
                .toList();
        workers.forEach(ProcessHandle::destroyForcibly);
        workers.forEach(Orphan::ended);
    }

    static Optional<ProcessHandle> find(Path pidFile, Path folder) throws IOException {
        if (!Files.exists(pidFile)) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(pidFile, StandardCharsets.UTF_8);
        if (lines.isEmpty() || !lines.getFirst().strip().matches("\\d{1,18}")) {
            return Optional.empty();
        }
        long pid = Long.parseLong(lines.getFirst().strip());
        return ProcessHandle.of(pid).filter(handle -> ProcessLiveness.isAlive(pid) && serves(handle, folder));
    }

    /**
     * Deletes a pid file whose number now belongs to an unrelated process (as after a crash in a container), because
     * PostgreSQL would take that process for its own. The file stays as long as any process works in the folder:
     * PostgreSQL then needs it to find the memory that such a process still uses.
     */
    static void clearStale(Path pidFile, Path folder) throws IOException {
        if (Files.exists(pidFile) && Files.isDirectory(Path.of("/proc/self")) && !anyoneWorksIn(folder.toRealPath())) {
            Files.delete(pidFile);
        }
    }

    private static boolean anyoneWorksIn(Path folder) {
        return ProcessHandle.allProcesses().anyMatch(handle -> serves(handle, folder));
    }

    private static boolean serves(ProcessHandle handle, Path folder) {
        Path proc = Path.of("/proc", Long.toString(handle.pid()));
        try {
            if (!Files.isDirectory(proc)) {
                return handle.info().commandLine().orElse("").contains(folder.toString());
            }
            String command = Files.readString(proc.resolve("cmdline"), StandardCharsets.ISO_8859_1);
            return command.contains(folder.toString())
                    || Files.readSymbolicLink(proc.resolve("cwd")).equals(folder.toRealPath());
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean ended(ProcessHandle handle) {
        try {
            return ProcessLiveness.endsWithin(handle.pid(), TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServerException("Interrupted while a server was stopping.", e);
        }
    }
}
