package datapunk.lake.app.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.TimeLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An image that {@code tools/image/container.sh} builds and runs. Closing it kills its containers. */
final class TestImage implements AutoCloseable {
    static final Path TOOLS = Path.of("../../tools/image").toAbsolutePath();
    private static final String SCRIPT = TOOLS + "/container.sh";
    private static final String STORE = "LAKE_TEST_IMAGES=" + System.getenv("LAKE_TEST_IMAGES");

    private final String name;
    private final List<Process> started = new ArrayList<>();

    TestImage(String name) {
        this.name = name;
    }

    /** Unpacks the release archive, or skips the test if images cannot be built. */
    static void unpackRelease(String archive, Path folder) {
        assumeTrue(archive != null && System.getenv("LAKE_TEST_IMAGES") != null, "needs --all, root and debootstrap");
        check(0, List.of("tar", "-xzf", archive, "--strip-components=1", "-C", folder.toString()));
    }

    void build(Path dockerfile, Path context) {
        check(0, List.of("env", STORE, "sh", SCRIPT, "build", name, dockerfile.toString(), context.toString()));
    }

    /** Runs a container to its end and returns its output. Spaces separate the arguments. */
    String run(int exitCode, String arguments) {
        return check(exitCode, createCommand("run", arguments));
    }

    /** Starts a container and waits until the lake in it is ready. */
    Container start(String arguments) throws IOException {
        Process process = new ProcessBuilder(createCommand("run", arguments))
                .redirectErrorStream(true)
                .start();
        started.add(process);
        var output = new StringBuilder();
        while (output.indexOf("Ctrl-C") < 0) {
            String line = process.inputReader().readLine();
            assertTrue(line != null, output::toString);
            output.append(line).append('\n');
        }
        return new Container(process);
    }

    private List<String> createCommand(String action, String arguments) {
        var command = new ArrayList<>(List.of("env", STORE, "sh", SCRIPT, action, name));
        command.addAll(List.of(arguments.split(" ", -1)));
        return command;
    }

    static String check(int exitCode, List<String> command) {
        Shell.Result result = Shell.run(command);
        assertEquals(exitCode, result.status(), () -> command + "\n" + result.output());
        return result.output();
    }

    @Override
    public void close() {
        for (Process process : started) {
            process.children().forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }

    /** A running container. */
    final class Container {
        private final Process process;
        private final ProcessHandle init;

        private Container(Process process) {
            this.process = process;
            this.init = process.children().findFirst().orElseThrow();
        }

        /** Runs a shell command as the image's user. */
        String exec(String script) {
            return execWith("", script);
        }

        /** Runs a shell command with options such as {@code -u 0:0}. */
        String execWith(String options, String script) {
            List<String> command = createCommand("exec", (options + " --in " + init.pid() + " sh -ec").strip());
            command.add(script);
            return check(0, command);
        }

        void checkHealth() {
            check(0, createCommand("health", "--in " + init.pid()));
        }

        /** Stops it within the time that Docker allows by default. */
        void stop() throws InterruptedException {
            init.destroy();
            assertTrue(process.waitFor(TimeLimits.ofSeconds(10)));
        }

        void kill() {
            init.destroyForcibly();
            process.onExit().join();
        }
    }
}
