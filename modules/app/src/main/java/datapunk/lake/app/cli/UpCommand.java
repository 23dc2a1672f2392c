package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.RootFolderCheck;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.MapLink;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.Logs;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.app.run.StartMode;
import datapunk.lake.app.run.Starter;
import datapunk.lake.app.run.StepPrinter;
import datapunk.lake.app.run.Version;
import datapunk.lake.bus.FaultException;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts the lake and serves until it is stopped. */
@Command(name = "up", description = "Start the server. Stop it with Ctrl-C or the stop command.")
final class UpCommand implements Callable<Integer> {
    private static final String STEP = "  %-42s %6.1f s";
    private static final int MAX_PORT = 65_535;
    private static final Duration LINK_VALIDITY = Duration.ofMinutes(15);
    /** At the first start the access token stands beside the link, so a short life of the link would protect nothing. */
    private static final Duration FIRST_LINK_VALIDITY = Duration.ofHours(24);

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Option(names = "--open", description = "Do not require authentication. Only allowed on a loopback address.")
    private boolean open;

    @Option(
            names = "--new-token",
            description = "Create a new access token. This revokes the old one, the password, the second factor,"
                    + " linked identities, API keys and share links, and signs out all browsers.")
    private boolean newToken;

    @Option(
            names = "--join",
            description = {
                "Add a server process to the running lake, on the next free port. It shares the lake's PostgreSQL and"
                        + " Redis. Starts the lake if it is not running."
            })
    private boolean join;

    @Option(names = "--without-backup", description = "Skip the automatic backup before a database migration.")
    private boolean withoutBackup;

    @Option(names = "--port", paramLabel = "N", description = "Listen on this port. Overrides LAKE_PORT.")
    private @Nullable Integer port;

    @Override
    public Integer call() throws InterruptedException {
        LakeConfig config = open ? options.config().opened() : options.config();
        config = withoutBackup ? config.withoutBackup() : config;
        StartMode startMode = join ? StartMode.JOINING : StartMode.FIRST;
        Integer only = port;
        if (only != null) {
            if (only < 0 || only > MAX_PORT) {
                throw new UsageException("Invalid port " + only + ". Use a number from 0 to " + MAX_PORT + ".");
            }
            config = config.onPort(only);
            startMode = join ? StartMode.JOINING_AT_PORT : StartMode.FIRST;
        }
        serve(config, startMode, options, this::renew, false);
        return 0;
    }

    private void renew(RunningLake lake) {
        if (newToken && lake.token().isEmpty()) {
            printToken(options.terminal(), lake.renewToken(), open);
        }
    }

    /** Runs once the lake answers. */
    interface AfterStart {
        void run(RunningLake lake);
    }

    /**
     * Starts the lake and runs {@code afterStart}; then serves until it is stopped, or stops at once if {@code leave}.
     */
    static void serve(
            LakeConfig config, StartMode startMode, GlobalOptions options, AfterStart afterStart, boolean leave)
            throws InterruptedException {
        Terminal out = options.terminal();
        Optional<RunningProcess> running = RunningProcess.of(config.data());
        if (startMode == StartMode.FIRST && running.isPresent()) {
            RunningProcess p = running.get();
            throw new CommandException("A lake is already running in " + config.data() + " (process " + p.pid() + ")."
                    + "\n  Open it:        " + CommandName.with("link")
                    + "\n  Stop it:        " + CommandName.with("stop")
                    + "\n  Add a process:  " + CommandName.with("up --join"));
        }
        RootFolderCheck.checkStart(config);
        Logs.toFiles(config, running.isPresent() ? startMode : StartMode.FIRST);
        out.say((running.isPresent() ? "Joining the lake in " : "Starting Datapunk Lake in ") + config.data());
        long begun = System.nanoTime();
        RunningLake lake;
        try (var _ = Starter.announce(config.data())) {
            lake = RunningLake.start(config, startMode, Version.text(), new StepPrinter(out::say));
        }
        long stopping;
        try (lake;
                var shutdownHook = new ShutdownHook(lake::close)) {
            ready(config, options, lake, begun, afterStart);
            if (!leave) {
                announce(options, lake);
                throw new CommandException(lake.awaitSchemaChange());
            }
            stopping = System.nanoTime();
        }
        out.say(String.format(Locale.ROOT, STEP, "stopped", (System.nanoTime() - stopping) / 1e9));
    }

    private static void ready(
            LakeConfig config, GlobalOptions options, RunningLake lake, long begun, AfterStart afterStart) {
        Terminal out = options.terminal();
        out.say(String.format(Locale.ROOT, STEP, "ready", (System.nanoTime() - begun) / 1e9));
        lake.token().ifPresent(token -> printToken(out, token, config.open()));
        afterStart.run(lake);
    }

    private static MapLink link(RunningLake lake) {
        if (lake.process().open()) {
            return MapLink.open(lake.process());
        }
        Duration validity = lake.token().isPresent() ? FIRST_LINK_VALIDITY : LINK_VALIDITY;
        return MapLink.of(lake.process(), lake.createCode(validity), validity);
    }

    private static void announce(GlobalOptions options, RunningLake lake) {
        try {
            link(lake).print(options.terminal());
        } catch (FaultException e) {
            options.terminal()
                    .say("  Notice: No sign-in link was created because the database accepts no changes at the moment."
                            + " Get one later with: " + CommandName.with("link"));
        }
        if (options.json) {
            System.out.println(new JsonObject()
                    .put("url", lake.process().address().toString())
                    .put("port", lake.port())
                    .put("joined", lake.process().joined())
                    .encode());
        } else {
            boolean joined = lake.process().joined();
            options.terminal().say("");
            options.terminal().say(joined ? "  Press Ctrl-C to stop this process only." : "  Press Ctrl-C to stop.");
        }
    }

    private static void printToken(Terminal out, String token, boolean open) {
        out.say("");
        out.say("  Your access token, shown only this once" + (open ? " (not needed while --open)" : "") + ":");
        out.say("    " + token);
    }
}
