package datapunk.lake.app.cli.service;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.RootFolderCheck;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.Logs;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.app.run.StartMode;
import datapunk.lake.app.run.StepPrinter;
import datapunk.lake.app.run.Version;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The commands about the service. */
@Command(
        name = "service",
        description = "Manage the systemd service that starts the lake at boot.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = InstallCommand.class)
public final class ServiceCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    /** Without a command it says the status. */
    @Override
    public Integer call() throws IOException {
        return status(shared, new Systemd());
    }

    @Command(name = "status", description = "Show the status of the service. Exits with 1 if it is not running.")
    int status(@Mixin GlobalOptions options, @Mixin Systemd systemd) throws IOException {
        return report(options, systemd) ? 0 : 1;
    }

    @Command(name = "uninstall", description = "Stop and remove the service. Your data is kept.")
    void uninstall(@Mixin GlobalOptions options, @Mixin Systemd systemd) throws IOException {
        Path data = options.config().data();
        ServiceUnit unit = systemd.unit();
        boolean installed = unit.isInstalledFor(data);
        if (installed) {
            systemd.order("stop");
            systemd.order("disable");
            unit.delete();
            Systemd.reload();
        }
        options.terminal()
                .say("The service " + unit.name()
                        + (installed
                                ? " was stopped and removed. Your data is still in " + data + "."
                                : " is not installed."));
        if (options.json) {
            System.out.println(new JsonObject().put("removed", installed).encode());
        }
    }

    @Command(
            name = "run",
            description =
                    "Start the server for an init system. Unlike up, it never builds and prints no token or link.")
    void run(@Mixin GlobalOptions options) throws InterruptedException {
        Terminal out = options.terminal();
        try (RunningLake lake = start(options.config(), out);
                var _ = new ShutdownHook(lake::close)) {
            out.say("Listening at " + lake.process().address() + ". Sign in with: " + CommandName.with("link"));
            throw new CommandException(lake.awaitSchemaChange());
        }
    }

    static RunningLake start(LakeConfig config, Terminal out) {
        RootFolderCheck.checkStart(config);
        Logs.toFiles(config, StartMode.FIRST);
        return RunningLake.start(config, Version.text(), new StepPrinter(out::say));
    }

    /** Prints how the service is. @return whether it serves */
    static boolean report(GlobalOptions options, Systemd systemd) throws IOException {
        Terminal out = options.terminal();
        ServiceUnit unit = systemd.unit();
        boolean installed = unit.isInstalledFor(options.config().data());
        String state = installed ? systemd.state() : "absent";
        boolean atBoot = installed && systemd.startsAtBoot();
        Optional<String> url = options.process()
                .filter(_ -> state.equals("running"))
                .map(process -> process.address().toString());
        out.say("The service " + unit.name() + " "
                + url.map(address -> "is running at " + address).orElseGet(() -> words(state, systemd)));
        if (installed) {
            String mend = Systemd.lingers() ? systemd.command("systemctl", "enable") : Systemd.lingerCommand();
            out.say(atBoot ? "It starts at boot." : "It will not start at boot until you run: " + mend);
            out.say("  unit       " + unit.file());
            out.say("  variables  " + unit.settingsFile());
            out.say("  logs       " + systemd.command("journalctl", "-u"));
        }
        if (options.json) {
            System.out.println(new JsonObject()
                    .put("name", unit.name())
                    .put("installed", installed)
                    .put("state", state)
                    .put("atBoot", atBoot)
                    .put("url", url.orElse(null))
                    .encode());
        }
        return url.isPresent();
    }

    private static String words(String state, Systemd systemd) {
        return switch (state) {
            case "absent" ->
                Systemd.isPresent()
                        ? "is not installed. Install it with: " + CommandName.with("service install")
                        : "is not installed, and this system does not use systemd.";
            case "running", "start" -> "is starting.";
            case "dead" -> "is stopped. Start it with: " + systemd.command("systemctl", "start");
            default -> state.startsWith("stop") ? "is stopping." : "has failed. See its logs for details.";
        };
    }
}
