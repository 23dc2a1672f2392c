package datapunk.lake.app;

import datapunk.lake.app.cli.CommandRunner;
import datapunk.lake.app.cli.options.Installation;
import datapunk.lake.app.config.SystemLocale;
import datapunk.lake.bus.tls.ServerNameProvider;
import datapunk.lake.model.program.CommandName;

/** The program. */
public final class Main {
    private Main() {}

    /** Runs a command and ends the process with its exit code. */
    public static void main(String[] args) throws InterruptedException {
        System.exit(run(args));
    }

    /** Prepares the process, and returns the exit code of a command. */
    static int run(String... args) throws InterruptedException {
        System.setProperty("vertx.logger-delegate-factory-class-name", "io.vertx.core.logging.JULLogDelegateFactory");
        System.setProperty("vertx.disableDnsResolver", "true"); // SystemResolver takes its place.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", ""); // HTTPS_PROXY may have a password.
        // This loads all security providers, which another core can do while the command is built.
        Thread providers = Thread.ofPlatform().start(ServerNameProvider::install);
        SystemLocale.avoidAsciiOutput();
        if (System.getProperty(CommandName.PROPERTY) == null) {
            Installation.current()
                    .standaloneCommand()
                    .ifPresent(name -> System.setProperty(CommandName.PROPERTY, name));
        }
        var runner = CommandRunner.createFor(args);
        providers.join();
        return runner.run(args);
    }
}
