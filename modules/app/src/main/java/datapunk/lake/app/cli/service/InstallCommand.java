package datapunk.lake.app.cli.service;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.MapLink;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningLake;
import datapunk.lake.app.run.ShutdownHook;
import datapunk.lake.edge.Certificate;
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
        description = "Start the lake now and at every boot, with the LAKE_ variables that are set now.",
        footer = "Install again to change the variables.")
final class InstallCommand implements Callable<Integer> {
    private static final Duration START = Duration.ofMinutes(5);

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    private Systemd systemd = new Systemd();

    @Option(names = "--print", description = "Only print the unit, and change nothing.")
    private boolean print;

    @Override
    public Integer call() throws IOException {
        LakeConfig config = options.config();
        Path home = Path.of(System.getProperty("lake.home", "")).toAbsolutePath();
        ServiceUnit unit = systemd.unit();
        String text = unit.text(home, config.data());
        if (print) {
            System.out.print(text);
            return 0;
        }
        check(home, config);
        boolean installed = unit.isInstalledFor(config.data());
        var environment = new HashMap<>(System.getenv());
        environment.put("LAKE_DATA", config.data().toString());
        environment.put("LAKE_JAVA", System.getProperty("java.home"));
        unit.requireAllIn(environment);
        Systemd.wake();
        if (installed) {
            systemd.order("stop");
            options.terminal().say("The service is stopped until this command has succeeded.");
        }
        if (options.process().isPresent()) {
            throw new CommandException(
                    "A lake already runs on " + config.data() + ". Stop it with: ./lake stop, then install again.");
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

    private static void check(Path home, LakeConfig config) throws IOException {
        if (!Systemd.isPresent()) {
            throw new CommandException(
                    "This machine does not run systemd, so nothing was installed. Let whatever starts"
                            + " programs here (a container, OpenRC, @reboot in crontab -e) run: \""
                            + home.resolve("lake") + "\" service run");
        }
        if (!Files.isRegularFile(home.resolve("lake"))) {
            throw new CommandException("The service needs the script of the lake; use: ./lake service install");
        }
        Path folder = Files.exists(config.data()) ? config.data() : home;
        String owner = Files.getOwner(folder).getName();
        if (Systemd.isRoot() && !owner.equals("root") && owner.equals(System.getenv("SUDO_USER"))) {
            throw new CommandException(folder + " belongs to " + owner
                    + ", and a service of root would lock that user out. Install without sudo.");
        }
        config.edge().tls().ifPresent(Certificate::new);
    }

    /** A start in the terminal shows wrong settings, and the token of a new lake, which must not reach the journal. */
    private void tryOut(LakeConfig config) {
        Terminal out = options.terminal();
        out.say("Trying the lake on " + config.data());
        try (RunningLake lake = ServiceCommand.start(config, out);
                var _ = new ShutdownHook(lake::close)) {
            lake.token()
                    .ifPresent(token -> List.of("", "  Your access token, shown only this once:", "    " + token)
                            .forEach(out::say));
        }
    }
}
