package datapunk.lake.app;

import datapunk.lake.app.cli.CommandRunner;
import datapunk.lake.app.cli.options.Installation;
import datapunk.lake.app.config.SystemLocale;
import datapunk.lake.bus.tls.ServerNameProvider;
import datapunk.lake.model.program.CommandName;
import java.util.Set;

/** The program. */
public final class Main {
    /** These ask at most the lake on this machine, so they need not wait until all security providers are loaded. */
    private static final Set<String> WITHOUT_TLS =
            Set.of("--version", "status", "link", "search", "day", "year", "people", "listening", "sources", "imports");

    private Main() {}

    /** Runs a command and ends the process with its exit code. */
    public static void main(String[] args) {
        System.exit(run(args));
    }

    /** Prepares the process, and returns the exit code of a command. */
    static int run(String... args) {
        openJarInBackground();
        System.setProperty("vertx.logger-delegate-factory-class-name", "io.vertx.core.logging.JULLogDelegateFactory");
        System.setProperty("vertx.disableDnsResolver", "true"); // SystemResolver takes its place.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", ""); // HTTPS_PROXY may have a password.
        System.setProperty("picocli.disable.closures", "true"); // Otherwise it searches the jar for Groovy.
        if (args.length == 0 || !WITHOUT_TLS.contains(args[0])) {
            ServerNameProvider.install();
        }
        SystemLocale.avoidAsciiOutput();
        if (System.getProperty(CommandName.PROPERTY) == null) {
            Installation.current()
                    .standaloneCommand()
                    .ifPresent(name -> System.setProperty(CommandName.PROPERTY, name));
        }
        return CommandRunner.createFor(args).run(args);
    }

    /** Cached classes need no jar, so its long directory can be read while the command is being built. */
    @SuppressWarnings("ReturnValueIgnored") // The search opens the jar; what it finds is not needed.
    private static void openJarInBackground() {
        Thread.ofPlatform().name("open-jar").daemon().start(() -> Main.class.getResource("Main.class"));
    }
}
