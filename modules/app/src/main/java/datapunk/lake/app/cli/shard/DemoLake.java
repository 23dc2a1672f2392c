package datapunk.lake.app.cli.shard;

import datapunk.lake.app.cli.demo.DemoRun;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ProcessLiveness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One lake of the demo, in a separate process with its own PostgreSQL and Redis. It ignores the user's settings. */
record DemoLake(Path folder, String name) {
    private static final Duration START_LIMIT = Duration.ofMinutes(3);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** A command line that acts on this lake. */
    String suggest(String arguments) {
        return "LAKE_DATA=" + CommandName.quoted(data()) + " " + CommandName.with(arguments);
    }

    Optional<RunningProcess> find() {
        return RunningProcess.of(data());
    }

    /**
     * Starts the process without waiting for it.
     *
     * @param port 0 for any
     */
    Process launch(int port) throws IOException {
        Path settings =
                Files.writeString(Files.createDirectories(data()).resolve("demo.properties"), """
                lake.port=%s
                lake.search.meaning=false
                lake.backup.keep=0
                """.formatted(port));
        List<String> command = new ArrayList<>(DemoRun.buildLakeCommand());
        command.add(1, marker());
        command.add("up");
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output().toFile());
        builder.environment().keySet().removeIf(key -> key.startsWith("LAKE_") && !key.equals("LAKE_PG_BIN"));
        builder.environment().put("LAKE_DATA", data().toString());
        builder.environment().put("LAKE_CONFIG", settings.toString());
        return builder.start();
    }

    RunningProcess awaitStart(Process process) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        for (Optional<RunningProcess> running = find(); ; running = find()) {
            if (running.isPresent()) {
                return running.get();
            }
            if (process.waitFor(POLL_INTERVAL) || System.nanoTime() - deadline > 0) {
                throw new CommandException("The lake " + name + " did not start. Its output was:\n"
                        + Files.readString(output()).strip());
            }
        }
    }

    /** Stops the lake and its servers, even if it is still starting or was killed. */
    void stop() throws InterruptedException {
        List<ProcessHandle> lakes = ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(" " + marker() + " "))
                .toList();
        List<ProcessHandle> children =
                lakes.stream().flatMap(ProcessHandle::descendants).toList();
        for (ProcessHandle lake : lakes) {
            end(lake);
        }
        PrivatePostgres.stopOrphan(data().resolve("postgres"));
        PrivateRedis.stopOrphan(data().resolve("redis"));
        for (ProcessHandle child : children) {
            end(child);
        }
    }

    private static void end(ProcessHandle process) throws InterruptedException {
        if (process.destroy() && !ProcessLiveness.endsWithin(process.pid(), STOP_LIMIT.toMillis())) {
            process.destroyForcibly();
            ProcessLiveness.endsWithin(process.pid(), STOP_LIMIT.toMillis());
        }
    }

    /** Identifies the process before it has written anything to its data folder. */
    private String marker() {
        return "-Dlake.demo=" + data();
    }

    private Path data() {
        return folder.resolve(name);
    }

    private Path output() {
        return data().resolve("demo.out");
    }
}
