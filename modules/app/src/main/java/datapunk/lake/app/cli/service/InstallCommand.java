package datapunk.lake.app.cli.service;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.Installation;
import datapunk.lake.app.client.MapLink;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.edge.Certificate;
import datapunk.lake.model.program.CommandName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the service, starts it, and waits until the lake answers. */
@Command(
        name = "install",
        description = "Install and start a systemd service that uses the current LAKE_ variables.",
        footer = "To change the variables, run this command again.")
final class InstallCommand implements Callable<Integer> {
    private static final Duration START = Duration.ofMinutes(5);

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    private Systemd systemd = new Systemd();

    @Option(names = "--print", description = "Print the unit file without installing it.")
    private boolean print;

    @Override
    public Integer call() throws IOException {
        LakeConfig config = options.config();
        Installation installation = Installation.current();
        ServiceUnit unit = systemd.unit();
        String text = unit.text(installation, config.data());
        if (print) {
            System.out.print(text);
            return 0;
        }
        check(installation, config);
        boolean installed = unit.isInstalledFor(config.data());
        var environment = new HashMap<>(System.getenv());
        environment.put("LAKE_DATA", config.data().toString());
        environment.put("LAKE_JAVA", System.getProperty("java.home"));
        unit.requireAllIn(environment);
        Systemd.wake();
        if (installed) {
            systemd.order("stop");
            options.terminal().say("Stopped the existing service. It starts again when this command succeeds.");
        }
        if (options.process().isPresent()) {
            throw new CommandException(
                    "A lake is already running in " + config.data() + ". Stop it first: " + CommandName.with("stop"));
        }
        tryOut(config);
        unit.write(text, environment);
        Systemd.reload();
        systemd.order("enable");
        systemd.order("start");
        Systemd.within(
                START, () -> options.process().isPresent() || !systemd.state().equals("running"));
        options.terminal().say("");
        boolean serves = ServiceCommand.report(options, systemd);
        if (serves) {
            try (var lake = options.requireRunning()) {
                MapLink.ask(options.requireProcess(), lake).print(options.terminal());
            }
        }
        return serves && systemd.startsAtBoot() ? 0 : 1;
    }

    private static void check(Installation installation, LakeConfig config) throws IOException {
        Path home = installation.home();
        if (!Systemd.isPresent()) {
            String start = installation.standaloneCommand().isPresent()
                    ? "cd " + CommandName.quoted(home) + " && " + CommandName.typed()
                    : CommandName.quoted(home.resolve("lake"));
            throw new CommandException("This system does not use systemd, so no service was installed. Configure your"
                    + " init system (launchd, OpenRC, @reboot in crontab) to run: " + start + " service run");
        }
        if (installation.standaloneJar().isEmpty() && !Files.isRegularFile(home.resolve("lake"))) {
            throw new CommandException("Run this command with the lake launcher or with java -jar.");
        }
        Path folder = Files.exists(config.data()) ? config.data() : home;
        String owner = Files.getOwner(folder).getName();
        if (Systemd.isRoot() && !owner.equals("root") && owner.equals(System.getenv("SUDO_USER"))) {
            throw new CommandException(folder + " belongs to " + owner
                    + ", who would lose access if the service ran as root. Run this command without sudo.");
        }
        config.edge().tls().ifPresent(Certificate::new);
    }

    /** A start in the terminal shows wrong settings, and the token of a new lake, which must not reach the journal. */
    private void tryOut(LakeConfig config) {
        Terminal out = options.terminal();
        out.say("Testing the configuration in " + config.data());
        try (RunningLake lake = ServiceCommand.start(config, out);
                var _ = new ShutdownHook(lake::close)) {
            lake.token()
                    .ifPresent(token -> List.of("", "  Your access token, shown only this once:", "    " + token)
                            .forEach(out::say));
        }
    }
}
