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
    public static void main(String[] args) {
        System.setProperty("vertx.logger-delegate-factory-class-name", "io.vertx.core.logging.JULLogDelegateFactory");
        System.setProperty("vertx.disableDnsResolver", "true"); // SystemResolver takes its place.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", ""); // HTTPS_PROXY may have a password.
        ServerNameProvider.install();
        SystemLocale.avoidAsciiOutput();
        if (System.getProperty(CommandName.PROPERTY) == null) {
            Installation.current()
                    .standaloneCommand()
                    .ifPresent(name -> System.setProperty(CommandName.PROPERTY, name));
        }
        System.exit(CommandRunner.execute(args));
    }
}
