package datapunk.lake.recovery.archive;

import datapunk.lake.backup.BackupException;
import datapunk.lake.servers.OsAccount;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Runs programs that may take long, and stops them when the thread is interrupted. Their output is kept in memory, so
 * that it can report a full disk.
 *
 * @param prefix words before each command, which select the account
 * @param pidFile records the running program, so that it can be stopped after this process was killed
 */
public record Programs(List<String> prefix, Map<String, String> environment, Optional<Path> pidFile) {
    private static final long POLL_MILLIS = 100;
    private static final long STOP_SECONDS = 10;

    public Programs {
        prefix = List.copyOf(prefix);
        environment = Map.copyOf(environment);
    }

    /** Runs programs under this process's account or, because pgBackRest refuses root, as the owner of a folder. */
    public static Programs asOwnerOf(Path folder) throws IOException {
        return new Programs(OsAccount.of(folder, folder).prefix(), Map.of(), Optional.empty());
    }

    /** If a folder or file is root's, gives it to the account that owns another file. */
    public static void handOver(Path folder, Path owned) throws IOException {
        if (Files.getAttribute(folder, "unix:uid").equals(0)) {
            for (String attribute : List.of("unix:uid", "unix:gid")) {
                Files.setAttribute(folder, attribute, Files.getAttribute(owned, attribute));
            }
        }
    }

    /** The same with more variables. */
    Programs with(Map<String, String> variables) {
        var all = new HashMap<>(environment);
        all.putAll(variables);
        return new Programs(prefix, all, pidFile);
    }

    /** Runs a command to its end. */
    public Shell.Result run(List<String> command) {
        return run(command, "", _ -> false);
    }

    /**
     * Runs a command to its end.
     *
     * @param finished gets each line of output; when it returns true, the program is asked to terminate
     */
    public Shell.Result run(List<String> command, String input, Predicate<String> finished) {
        try {
            Process process = builder(command).start();
            try {
                if (pidFile.isPresent()) {
                    Files.writeString(pidFile.get(), process.pid() + "\n");
                }
                try (OutputStream in = process.getOutputStream()) {
                    in.write(input.getBytes(StandardCharsets.UTF_8));
                }
                String output = output(process, finished);
                return new Shell.Result(process.waitFor(), output);
            } finally {
                stop(process);
            }
        } catch (IOException e) {
            throw new BackupException("Cannot run " + command.getFirst() + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("Interrupted while " + command.getFirst() + " was running.", e);
        }
    }

    private ProcessBuilder builder(List<String> command) {
        var words = new ArrayList<>(prefix);
        words.addAll(command);
        var builder = Shell.withoutServerVariables(new ProcessBuilder(words)).redirectErrorStream(true);
        builder.environment().putAll(environment);
        builder.environment().put("TZ", "UTC"); // backups are named by local time, and their names must increase
        // The account may have no access to the working directory of this process.
        return builder.directory(
                pidFile.map(Path::getParent).orElse(Path.of("/")).toFile());
    }

    private static String output(Process process, Predicate<String> finished) throws InterruptedException {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Thread reader = Thread.ofPlatform().daemon().name("lake-program").start(() -> {
            try (var out = process.inputReader(StandardCharsets.UTF_8)) {
                for (String line = out.readLine(); line != null; line = out.readLine()) {
                    lines.add(line);
                }
            } catch (IOException e) {
                lines.add("ERROR: cannot read the output: " + e.getMessage());
            }
        });
        var output = new StringBuilder();
        while (reader.isAlive() || !lines.isEmpty()) {
            String line = lines.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (line != null) {
                output.append(line).append('\n');
                if (finished.test(line)) {
                    process.toHandle().destroy();
                }
            }
        }
        return output.toString().strip();
    }

    private static void stop(Process process) {
        List<ProcessHandle> workers = process.descendants().toList();
        process.toHandle().destroy();
        process.onExit()
                .completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
        workers.forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** Without the environment, which may hold a password. */
    @Override
    public String toString() {
        return "Programs" + prefix;
    }
}
