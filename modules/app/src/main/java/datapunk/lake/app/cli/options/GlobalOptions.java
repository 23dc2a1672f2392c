package datapunk.lake.app.cli.options;

import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.model.program.CommandName;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Option;

/** Options of every command. */
public final class GlobalOptions {
    /** Replaces the environment of the process as the source of settings, so that tests can run commands in their JVM. */
    public static final ScopedValue<Map<String, String>> ENVIRONMENT = ScopedValue.newInstance();

    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    private final Map<String, String> environment = ENVIRONMENT.orElse(System.getenv());

    @Option(names = "--json", description = "Print the result as JSON. Other output goes to standard error.")
    public boolean json;

    /** The configuration. Settings that have no effect are reported on standard error, once each. */
    public LakeConfig config() {
        LakeConfig config = LakeConfig.read(environment, GlobalOptions::report);
        Installation.current().notices(config.data()).forEach(GlobalOptions::report);
        return config;
    }

    private static void report(String notice) {
        if (REPORTED.add(notice)) {
            System.err.println("lake: " + notice);
        }
    }

    /** Prints for people: to standard error when standard output is for a program. */
    public Terminal terminal() {
        return new Terminal(json ? System.err : System.out, canAsk());
    }

    /** Whether a person at a terminal can answer a question. Scripts are never asked. */
    public boolean canAsk() {
        return !json && System.console() != null && System.console().isTerminal();
    }

    /** Reads a secret from the terminal without showing it, or else a line from standard input. */
    public String readSecret(String prompt) {
        if (System.console() == null || !System.console().isTerminal()) {
            return Objects.requireNonNullElse(IO.readln(), "");
        }
        return new String(Objects.requireNonNullElse(System.console().readPassword("%s", prompt), new char[0]));
    }

    /** Asks a yes-or-no question at the terminal; anything but yes is no. */
    public boolean confirms(String question) {
        String answer = Objects.requireNonNull(System.console()).readLine("%s [y/N] ", TextFormat.printable(question));
        return answer != null && answer.strip().matches("(?i)y|yes");
    }

    /** The process of the lake that runs on the data folder, if any. */
    public Optional<RunningProcess> process() {
        return RunningProcess.of(config().data());
    }

    /** The running process; if there is none, an exception says how to start one. */
    public RunningProcess requireProcess() {
        return process()
                .orElseThrow(() -> new CommandException(
                        "No lake is running in " + config().data() + ". Start it with: " + CommandName.with("up")));
    }

    /** A client of the running lake; if there is none, an exception says how to start one. */
    public LakeClient requireRunning() {
        return connect(requireProcess());
    }

    /** A client of this process that acts for the selected account. */
    public LakeClient connect(RunningProcess process) {
        return new LakeClient(process.url(), process.key(), AccountOption.selected());
    }
}
