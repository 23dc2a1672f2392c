package datapunk.lake.bench.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.TimeLimits;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs shell commands in a folder outside the checkout, without root and with nothing but Java on the path. */
final class UserShell implements AutoCloseable {
    private static final Duration GUARD = TimeLimits.ofSeconds(300);
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    final Map<String, String> environment = new HashMap<>();
    private final Path home;
    private final List<Process> started = new ArrayList<>();

    /** Gives the folder and its contents to the user. */
    UserShell(Path home) {
        this.home = home;
        environment.put("PATH", System.getProperty("java.home") + "/bin:/usr/bin:/bin");
        environment.put("HOME", home.toString());
        environment.put("LANG", "C.UTF-8");
        environment.put("LAKE_PORT", "0");
        if (System.getenv("LAKE_PG_BIN") != null) {
            environment.put("LAKE_PG_BIN", System.getenv("LAKE_PG_BIN"));
        }
        assertTrue(!ROOT || Shell.run("chown", "-R", "nobody", home.toString()).ok());
    }

    /** Runs a command, checks its exit code and returns its output. */
    String run(int exitCode, String command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(home, "output", ".txt");
        Process process = builder(command).redirectOutput(output.toFile()).start();
        started.add(process);
        assertTrue(process.waitFor(GUARD), command);
        String text = Files.readString(output);
        assertEquals(exitCode, process.exitValue(), () -> command + "\n" + text);
        return text;
    }

    /** Starts a server and returns its output up to the line that contains {@code ready}. */
    String start(String command, String ready) throws IOException {
        Process process = builder("exec " + command).start();
        started.add(process);
        BufferedReader lines = process.inputReader();
        var text = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            text.append(line).append('\n');
            if (line.contains(ready)) {
                return text.toString();
            }
        }
        throw new AssertionError(command + " ended:\n" + text);
    }

    private ProcessBuilder builder(String command) {
        var builder = new ProcessBuilder("sh", "-c", command);
        if (ROOT) {
            builder.command().addAll(0, List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
        }
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.directory(home.toFile()).redirectErrorStream(true);
    }

    @Override
    public void close() {
        for (Process process : started) {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
            process.onExit().join();
        }
    }
}
