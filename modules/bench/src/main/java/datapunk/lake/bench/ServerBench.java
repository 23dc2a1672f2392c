package datapunk.lake.bench;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.testkit.FileTree;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A benchmark with a PostgreSQL and a folder of its own. */
abstract class ServerBench implements Callable<Integer> {
    @Option(names = "--heap", defaultValue = "256m", description = "Heap size (-Xmx) of the server (${DEFAULT-VALUE}).")
    private String heap = "256m";

    @Option(names = "--keep", description = "Keep the working folder and print its name.")
    private boolean keep;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    @Spec
    private @Nullable CommandSpec spec;

    /** Environment variables of the lakes that it starts. */
    final Map<String, String> settings = new HashMap<>(Map.of("LAKE_BACKUP_KEEP", "0"));

    /** The measured values by name. */
    final JsonObject result = new JsonObject();

    @Override
    public final Integer call() throws Exception {
        Path folder = Files.createTempDirectory("lake-bench");
        CountDownLatch cleaned = cleanWhenInterrupted();
        try (var postgres = PrivatePostgres.start(folder.resolve("postgres"), ServerSettings.forLake())) {
            measure(folder, postgres);
        } finally {
            try {
                clean(folder);
            } finally {
                cleaned.countDown();
            }
        }
        if (json) {
            System.out.println(result.encode());
        }
        return 0;
    }

    private void clean(Path folder) throws IOException {
        if (keep) {
            say("kept " + folder);
        } else {
            FileTree.delete(folder);
        }
    }

    /** Lets the process end only when this thread has given up and cleaned. @return to be told when it has */
    static CountDownLatch cleanWhenInterrupted() {
        Thread measuring = Thread.currentThread();
        var cleaned = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (cleaned.getCount() > 0) {
                measuring.interrupt();
            }
            try {
                cleaned.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        return cleaned;
    }

    /** Measures with this server, and files in this folder. */
    abstract void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException;

    /** Refuses the value of an option unless it is within these limits. */
    final void check(String option, int value, int min, int max) {
        if ((value < min || value > max) && spec != null) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid " + option + " \"" + value + "\". Use " + min + " to " + max + ".");
        }
    }

    /** Starts the lake on this database. */
    final LakeProcess startOn(Path folder, String database) throws IOException, InterruptedException {
        return start(folder, database, "-Xmx" + heap);
    }

    /** Starts the lake on this server. */
    final LakeProcess start(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        return start(folder, postgres.url(), "-Xmx" + heap);
    }

    /** The same with another jar. */
    final LakeProcess start(Path jar, Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        return start(jar, folder, postgres.url(), "-Xmx" + heap);
    }

    /** The same without embedding. The word index waits by itself while an import is running. */
    final LakeProcess startWithoutEmbedding(Path folder, PrivatePostgres postgres)
            throws IOException, InterruptedException {
        settings.put("LAKE_SEARCH_MEANING", "false");
        return start(folder, postgres);
    }

    /**
     * Starts a new lake in a new database of this name, which replaces an earlier one.
     *
     * @param option a setting of PostgreSQL for that database, or empty
     */
    final LakeProcess startEmpty(Path folder, PrivatePostgres postgres, String name, String option, List<String> flags)
            throws IOException, InterruptedException {
        var server = ReferenceTable.ofPoints(postgres);
        server.run("drop database if exists " + name + " with (force)");
        server.run("create database " + name);
        server.run(option.isEmpty() ? "checkpoint" : "alter database " + name + " set " + option + "; checkpoint");
        String[] all = Stream.concat(Stream.of("-Xmx" + heap), flags.stream()).toArray(String[]::new);
        return start(Files.createTempDirectory(folder, name), postgres.url().replaceFirst("[^/]*$", name), all);
    }

    /** Starts the lake on this database. Its heap is taken from the machine at once, not as far as it was needed. */
    final LakeProcess startWithWholeHeap(Path folder, String database) throws IOException, InterruptedException {
        return startWithWholeHeap(lakeJar(), folder, database);
    }

    /** The same with any jar. */
    final LakeProcess startWithWholeHeap(Path jar, Path folder, String database)
            throws IOException, InterruptedException {
        return start(jar, folder, database, "-Xmx" + heap, "-Xms" + heap, "-XX:+AlwaysPreTouch");
    }

    private static Path lakeJar() {
        return Path.of(System.getProperty("lake.jar"));
    }

    private LakeProcess start(Path folder, String database, String... memory) throws IOException, InterruptedException {
        return start(lakeJar(), folder, database, memory);
    }

    private LakeProcess start(Path jar, Path folder, String database, String... memory)
            throws IOException, InterruptedException {
        List<String> flags = Stream.concat(
                        Stream.of(System.getProperty("lake.flags", "").split(" "))
                                .filter(flag -> !flag.isEmpty() && !flag.startsWith("-Xmx")),
                        Stream.of(memory))
                .toList();
        Map<String, String> all = new HashMap<>(settings);
        all.put("LAKE_DATABASE_URL", database);
        return LakeProcess.start(jar, flags, folder.resolve("data"), all);
    }

    /** A value of the metrics page, 0 when it is absent. */
    static double metric(String page, String name) {
        return page.lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
                .findFirst()
                .orElse(0);
    }

    static <T> double median(List<T> runs, ToDoubleFunction<T> value) {
        double[] sorted = runs.stream().mapToDouble(value).sorted().toArray();
        return sorted[sorted.length / 2];
    }

    static double rounded(double value) {
        return Math.round(value * 1000) / 1000.0;
    }

    static void say(String line) {
        System.err.println(line);
    }

    /** Adds a number or any other value to the result, and says it. */
    final void putAny(String name, Object value) {
        if (value instanceof Double number) {
            put(name, number);
        } else {
            result.put(name, value);
            say(String.format(Locale.ROOT, "%-28s %10s", name, value));
        }
    }

    /** Adds a measured value to the result, and says it. */
    final void put(String name, double value) {
        result.put(name, rounded(value));
        say(String.format(Locale.ROOT, "%-28s %,10.3f", name, value));
    }
}
