package datapunk.lake.app.cli.diagnostics;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.DiagnosticsClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.monitor.logs.LogEntry;
import datapunk.lake.monitor.logs.LogFiles;
import datapunk.lake.monitor.logs.LogLevels;
import datapunk.lake.monitor.logs.LogReader;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the log files, and changes the log level. */
@Command(
        name = "logs",
        description = "Show the log of all processes of this data folder, or change the log level.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class LogsCommand implements Callable<Integer> {
    private static final int MAX_LINES = 100_000;
    private static final Duration POLL = Duration.ofMillis(250);

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new entries until Ctrl-C.")
    private boolean follow;

    @Option(
            names = {"-n", "--lines"},
            paramLabel = "N",
            description = "Start with the last N entries (default: 50).")
    private int lines = 50;

    @Option(names = "--level", paramLabel = "LEVEL", description = "Only SEVERE, WARNING, INFO or FINE and above.")
    private Optional<String> level = Optional.empty();

    @Option(names = "--import", paramLabel = "ID", description = "Only entries of the import whose id starts with ID.")
    private String importId = "";

    @Option(names = "--trace", paramLabel = "ID", description = "Only entries of the trace whose id starts with ID.")
    private String traceId = "";

    @Override
    public Integer call() throws IOException {
        if (lines < 0 || lines > MAX_LINES) {
            throw new UsageException("--lines must be from 0 to " + MAX_LINES + ", not " + lines + ".");
        }
        int lowest = level.map(LogsCommand::parse).orElse(Level.ALL).intValue();
        Path data = options.config().data();
        var reader = new LogReader(
                data,
                entry -> severity(entry) >= lowest
                        && entry.get("import").startsWith(importId)
                        && entry.get("trace_id").startsWith(traceId));
        List<LogEntry> first = reader.next(lines);
        if (first.isEmpty() && lines > 0 && !follow) {
            System.err.println("No matching log entries in " + LogFiles.folder(data) + ".");
        }
        print(first);
        while (follow && !System.out.checkError() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL.toNanos());
            print(reader.next(Integer.MAX_VALUE));
        }
        return 0;
    }

    private void print(List<LogEntry> entries) {
        Terminal out = options.terminal();
        for (LogEntry entry : entries) {
            if (options.json) {
                System.out.println(entry.json());
            } else {
                entry.text().lines().forEach(line -> out.say(line.replace("\t", "    ")));
            }
        }
    }

    private static int severity(LogEntry entry) {
        return LogLevels.named(entry.get("level")).orElse(Level.FINEST).intValue();
    }

    private static Level parse(String name) {
        return LogLevels.named(name)
                .orElseThrow(() -> new UsageException("Invalid log level \"" + name + "\". " + LogLevels.ADVICE));
    }

    @Command(
            name = "level",
            description = "Show the log level of the running processes, or change it until they restart.")
    int level(
            @Mixin GlobalOptions options,
            @Parameters(arity = "0..1", paramLabel = "LEVEL", description = "SEVERE, WARNING, INFO or FINE.")
                    Optional<String> name) {
        Optional<String> wanted = name.map(LogsCommand::parse).map(Level::getName);
        options.requireProcess();
        var processes = new JsonArray();
        for (RunningProcess process : RunningProcess.all(options.config().data())) {
            try (var lake = new LakeClient(process.url(), process.key())) {
                String current = new DiagnosticsClient(lake).logLevel(wanted);
                processes.add(JsonObject.of("port", process.port(), "level", current));
                if (!options.json) {
                    options.terminal().say("The process on port " + process.port() + " logs at level " + current + ".");
                }
            }
        }
        if (options.json) {
            System.out.println(JsonObject.of("processes", processes).encode());
        }
        return 0;
    }
}
