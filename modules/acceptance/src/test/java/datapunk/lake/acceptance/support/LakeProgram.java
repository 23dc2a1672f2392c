package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.ingest.job.ImportLimits;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Runs commands and server processes on one data folder. */
public final class LakeProgram implements AutoCloseable {

    /** These are read from the real environment, not through the settings. */
    private static final List<String> PROCESS_VARIABLES = List.of("TZ", "PATH", "COLUMNS", "LAKE_PG_BIN");

    private final Path data;
    private final Map<String, String> environment = new TreeMap<>();
    private final List<Process> started = new ArrayList<>();
    private String classPath = "";
    private List<String> launcher = List.of();

    /** On a data folder, with this database and without Redis. */
    public LakeProgram(Path data, String databaseUrl) {
        this.data = data;
        environment.put("LAKE_DATA", data.toString());
        environment.put("LAKE_PORT", "0");
        environment.put("LAKE_SEARCH_MEANING", "false");
        environment.put("LAKE_BACKUP_KEEP", "0");
        environment.put("LAKE_DATABASE_URL", databaseUrl);
        environment.put("LAKE_REDIS_URL", LakeUnderTest.NO_REDIS);
    }

    /** On a data folder, with its private PostgreSQL and Redis. */
    public static LakeProgram withOwnServers(Path data) {
        var program = new LakeProgram(data, "");
        program.environment.remove("LAKE_DATABASE_URL");
        program.environment.remove("LAKE_REDIS_URL");
        return program;
    }

    /** The same, run by the script that starts a crashed lake again. @param mostCrashes after which it gives up */
    public LakeProgram startedAgain(int mostCrashes) {
        String script = Path.of("../app/serve.sh").toAbsolutePath().toString();
        String run = "say() { echo \"lake: $*\"; }; . \"$0\"; most_crashes=" + mostCrashes + "; serve \"$@\"";
        launcher = List.of("sh", "-euc", run, script);
        return this;
    }

    /** The same, where {@link #runProcess} has a terminal at which this answer is typed. No word may have a space. */
    public LakeProgram answering(String answer) {
        launcher = List.of("sh", "-c", "echo \"$0\" | script -qec \"$*\" /dev/null", answer);
        return this;
    }

    /** The same with a reader from the tests, which is asked before the lake's own. */
    public LakeProgram withReader(Class<? extends FormatReader> reader) throws IOException {
        Path services = Files.createDirectories(data.resolveSibling("reader/META-INF/services"));
        Files.writeString(services.resolve(FormatReader.class.getName()), reader.getName());
        classPath = data.resolveSibling("reader")
                + File.pathSeparator
                + reader.getProtectionDomain().getCodeSource().getLocation().getPath()
                + File.pathSeparator;
        return this;
    }

    /** Exit code and output of a command. */
    public record CommandResult(int code, String out, String err) {
        /** The last line of standard output as JSON. */
        public JsonObject json() {
            return new JsonObject(out.strip().lines().toList().getLast());
        }
    }

    /** Asserts the exit code, and a part of the output or, after a failure, of the error message. */
    public static void assertPrints(int code, String text, CommandResult result) {
        assertEquals(code, result.code(), result::toString);
        assertTrue((code == 0 ? result.out() : result.err()).contains(text), result::toString);
    }

    /** The same with another environment variable. */
    public LakeProgram withVariable(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Runs a command to its end, in this JVM unless a variable is set that only a process can have. */
    public CommandResult run(String... words) {
        return PROCESS_VARIABLES.stream().anyMatch(environment::containsKey)
                ? runProcess(words)
                : EmbeddedCommand.run(Map.copyOf(environment), words);
    }

    /** Runs a command in a new process: for tests of exit codes and file locks, or beside another command. */
    public CommandResult runProcess(String... words) {
        try {
            Path folder = Files.createDirectories(data.resolveSibling(data.getFileName() + "-said"));
            Path out = Files.createTempFile(folder, "out", ".txt");
            Path err = Files.createTempFile(folder, "err", ".txt");
            Process process = builder(words)
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            started.add(process);
            assertTrue(process.waitFor(Await.GUARD), () -> "no end of " + List.of(words));
            return new CommandResult(process.exitValue(), Files.readString(out), Files.readString(err));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Begins a command and does not wait for its end. */
    public Process begin(String... words) {
        return begin(ProcessBuilder.Redirect.DISCARD.file().toPath(), words);
    }

    /** The same, with its output and errors in a file. */
    public Process begin(Path out, String... words) {
        try {
            Process process = builder(words)
                    .redirectOutput(out.toFile())
                    .redirectErrorStream(true)
                    .start();
            started.add(process);
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the lake; returns when it answers. @param more arguments after {@code up} */
    public ServingLake up(String... more) {
        try {
            Path folder = Files.createDirectories(data.resolveSibling(data.getFileName() + "-said"));
            Path out = Files.createTempFile(folder, "up", ".txt");
            List<String> words = new ArrayList<>(List.of("up"));
            words.addAll(List.of(more));
            Process process = builder(words.toArray(new String[0]))
                    .redirectErrorStream(true)
                    .redirectOutput(out.toFile())
                    .start();
            started.add(process);
            RunningProcess runningProcess = Await.value("the lake answers", () -> {
                assertTrue(process.isAlive(), () -> "the lake ended at its start: " + text(out));
                return RunningProcess.all(data).stream()
                        .filter(p -> p.pid() == process.pid() || isChild(process, p.pid()))
                        .findFirst();
            });
            return new ServingLake(
                    process, runningProcess, new LakeClient(runningProcess.url(), runningProcess.key()), out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isChild(Process process, long pid) {
        return process.children().anyMatch(child -> child.pid() == pid);
    }

    /** The process that runs on the data folder, if any. */
    public Optional<RunningProcess> presence() {
        return RunningProcess.of(data);
    }

    public static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A running lake. */
    public record ServingLake(Process process, RunningProcess runningProcess, LakeClient client, Path output)
            implements AutoCloseable {
        /** Kills it with -9 after this time. */
        public void killAfter(long millis) {
            try {
                assertTrue(millis <= 0 || !process.waitFor(millis, TimeUnit.MILLISECONDS), "it ended by itself");
                process.destroyForcibly().waitFor();
                client.close();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        /** Stops it as `lake stop` does. */
        @Override
        public void close() {
            client.close();
            process.destroy();
            Await.until("the lake has stopped", () -> !process.isAlive());
        }
    }

    private ProcessBuilder builder(String... words) {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(JavaCommand.WORDS);
        command.set(command.size() - 2, classPath + command.get(command.size() - 2));
        Optional.ofNullable(System.getProperty(ImportLimits.CHUNK_PROPERTY))
                .ifPresent(size -> command.add(launcher.size() + 1, "-D" + ImportLimits.CHUNK_PROPERTY + "=" + size));
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).directory(data.getParent().toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("LAKE_"));
        builder.environment().putAll(environment);
        return builder;
    }

    /** Kills all processes that still run. */
    @Override
    public void close() {
        started.forEach(Process::destroyForcibly);
    }
}
