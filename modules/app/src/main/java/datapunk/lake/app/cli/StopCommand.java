package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.app.run.Starter;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.servers.FolderLock;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.PrivateRedis;
import datapunk.lake.servers.ProcessLiveness;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Stops the lake. */
@Command(name = "stop", description = "Stop all processes of the lake. Running imports resume at the next start.")
final class StopCommand implements Callable<Integer> {
    private static final int TIMEOUT_SECONDS = 60;

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Option(names = "--port", paramLabel = "N", description = "Stop only the process that listens on this port.")
    private @Nullable Integer port;

    @Override
    public Integer call() throws InterruptedException {
        LakeConfig config = options.config();
        Terminal out = options.terminal();
        // In this order, a server that just finishes starting is in one of the lists.
        List<Starter> starters = Starter.list(config.data());
        List<RunningProcess> running = RunningProcess.all(config.data());
        List<RunningProcess> meant = running.stream()
                .filter(p -> port == null || p.port() == port)
                .toList()
                .reversed();
        List<Starter> starting = starters.stream()
                .filter(starter -> port == null || starter.port().equals(OptionalInt.of(port)))
                .toList();
        boolean isStopped = !meant.isEmpty() || !starting.isEmpty();
        if (!isStopped && !(running.isEmpty() && starters.isEmpty())) {
            throw new CommandException("No process of the lake in " + config.data() + " is listening on port " + port
                    + ". List processes with: " + CommandName.with("status"));
        }
        long begun = System.nanoTime();
        for (RunningProcess one : meant) {
            // Its launcher is told first, so that it does not restart a server that crashes or is killed now.
            ProcessHandle.of(one.pid())
                    .flatMap(ProcessHandle::parent)
                    .filter(parent -> starters.stream().anyMatch(starter -> starter.pid() == parent.pid()))
                    .ifPresent(ProcessHandle::destroy);
            stop(one.pid());
        }
        for (Starter starter : starting) {
            stop(starter.pid());
        }
        if (port == null || running.isEmpty()) {
            stopLeftoverServers(config.data());
        }
        String which = meant.size() > 1 ? meant.size() + " processes " : "";
        out.say(
                !isStopped
                        ? "No lake is running in " + config.data() + "."
                        : "Stopped " + which + "in " + TextFormat.seconds((System.nanoTime() - begun) / 1e9) + ".");
        if (options.json) {
            System.out.println(new JsonObject()
                    .put("stopped", isStopped)
                    .put(
                            "ports",
                            new JsonArray(
                                    meant.stream().map(RunningProcess::port).toList()))
                    .encode());
        }
        return 0;
    }

    /** Stops the servers that a killed command has left, unless another one is using them. */
    private static void stopLeftoverServers(Path data) {
        Path postgres = PrivatePostgres.folderOf(data.resolve("postgres"));
        if (Files.isDirectory(postgres) && !PrivatePostgres.isUsed(postgres)) {
            FolderLock.tryAcquire(postgres).ifPresent(lock -> {
                try (lock) {
                    PrivatePostgres.stopOrphanIn(postgres);
                    PrivateRedis.stopOrphan(data.resolve("redis"));
                }
            });
        }
    }

    /** Stops joined processes before the first one, so that the first one watches over the servers until the end. */
    private static void stop(long pid) throws InterruptedException {
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
        if (!ProcessLiveness.endsWithin(pid, TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS))) {
            throw new CommandException("The lake did not stop within " + TIMEOUT_SECONDS
                    + " seconds. Check the logs, or force it to stop with: kill -9 " + pid);
        }
    }
}
