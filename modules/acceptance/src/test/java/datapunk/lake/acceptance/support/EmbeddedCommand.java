package datapunk.lake.acceptance.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.app.cli.CommandRunner;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.monitor.logs.LogLevels;
import datapunk.lake.testkit.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs a command in the test JVM, one at a time, and then restores the standard streams and the log. */
public final class EmbeddedCommand {
    private static final Logger ROOT = Logger.getLogger("");

    private EmbeddedCommand() {}

    public static synchronized CommandResult run(Map<String, String> environment, String... words) {
        List<Handler> handlers = List.of(ROOT.getHandlers());
        Level level = LogLevels.current();
        PrintStream realOut = System.out;
        PrintStream realErr = System.err;
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, UTF_8));
        System.setErr(new PrintStream(err, true, UTF_8));
        try {
            int code = assertTimeoutPreemptively(
                    Await.GUARD,
                    () -> ScopedValue.where(GlobalOptions.ENVIRONMENT, environment)
                            .call(() -> CommandRunner.createFor(words).run(words)),
                    () -> "no end of " + List.of(words));
            return new CommandResult(code, out.toString(UTF_8), err.toString(UTF_8));
        } finally {
            System.setOut(realOut);
            System.setErr(realErr);
            restoreLog(handlers, level);
        }
    }

    /** Commands that start servers send the log to their data folder. */
    private static void restoreLog(List<Handler> handlers, Level level) {
        for (Handler handler : ROOT.getHandlers()) {
            ROOT.removeHandler(handler);
            if (!handlers.contains(handler)) {
                handler.close();
            }
        }
        handlers.forEach(ROOT::addHandler);
        LogLevels.set(level);
    }
}
