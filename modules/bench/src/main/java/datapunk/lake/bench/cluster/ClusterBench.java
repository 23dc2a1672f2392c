package datapunk.lake.bench.cluster;

import datapunk.lake.cluster.local.Programs;
import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.servers.Shell;
import datapunk.lake.testkit.FileTree;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lake bench cluster}: creates a private network, and runs itself inside it to carry out the drills. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        description = "Inject failures into a three-host cluster under load, and check that no acknowledged record is"
                + " lost. Needs root for its network namespaces. Exits with 1 if a goal is missed.")
public final class ClusterBench implements Callable<Integer> {
    private static final List<String> PASSED_ON = List.of("lake.jar", "lake.flags", "java.io.tmpdir");
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** The clients log every connection that a drill breaks. Held because a logger loses its level once collected. */
    private static final Logger VERTX_LOG = Logger.getLogger("io.vertx");

    @Option(
            names = "--drills",
            split = ",",
            paramLabel = "NAME",
            description = "Run only these: ${COMPLETION-CANDIDATES}.")
    private Set<Drill> drills = EnumSet.allOf(Drill.class);

    @Option(names = "--keep", description = "Keep the working folder, which has the logs, and print its name.")
    private boolean keep;

    @Option(names = "--json", description = "Print the result as JSON on the last line.")
    private boolean json;

    @Option(names = "--inside", hidden = true)
    private @Nullable Path inside;

    @Override
    public Integer call() throws InterruptedException {
        try {
            return inside == null ? enclose() : measure(inside);
        } catch (IOException | ClusterException e) {
            System.err.println("lake: " + e.getMessage());
            return 1;
        }
    }

    private static Network network(Path folder) {
        return new Network(String.valueOf(folder.getFileName()));
    }

    private int enclose() throws IOException, InterruptedException {
        if (!Shell.run("id", "-u").output().strip().equals("0")) {
            throw new IOException(
                    "The drills create network namespaces, which needs root. Run this command with sudo.");
        }
        if (!Shell.run("sh", "-c", "command -v ip").ok()) {
            throw new IOException("The drills need the program \"ip\". Install it: apt-get install iproute2");
        }
        Programs.require();
        Path folder = Files.createTempDirectory("lake-drill");
        Network network = network(folder);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> clean(network, folder)));
        network.create();
        List<String> command = new ArrayList<>(network.enter(Network.CLIENTS));
        command.addAll(List.of(JAVA, "-XX:+UseSerialGC", "-Xmx512m", "--enable-native-access=ALL-UNNAMED"));
        PASSED_ON.forEach(name -> command.add("-D" + name + "=" + System.getProperty(name, "")));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "datapunk.lake.bench.Main", "cluster"));
        command.add("--inside=" + folder);
        command.add("--drills=" + drills.stream().map(Drill::id).collect(Collectors.joining(",")));
        if (json) {
            command.add("--json");
        }
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }

    private void clean(Network network, Path folder) {
        network.remove();
        if (keep) {
            System.err.println("kept " + folder);
            return;
        }
        try {
            FileTree.delete(folder);
        } catch (IOException e) {
            System.err.println("Cannot delete " + folder + ": " + e.getMessage());
        }
    }

    private int measure(Path folder) throws IOException, InterruptedException {
        VERTX_LOG.setLevel(Level.OFF);
        var report = new Report();
        try (var testbed = new Testbed(network(folder), folder, lake())) {
            System.err.println("starting three hosts");
            testbed.start();
            var run = new DrillRun(testbed);
            // The control loses data, so it comes last, after the other drills' records were checked again.
            for (Drill drill : EnumSet.copyOf(drills)) {
                if (drill != Drill.CONTROL) {
                    report.add(drill, announced(run, drill));
                }
            }
            report.addRecheck(run.checkAll());
            if (drills.contains(Drill.CONTROL)) {
                report.add(Drill.CONTROL, announced(run, Drill.CONTROL));
            }
        }
        System.err.println(report.text());
        if (json) {
            System.out.println(report.json().encode());
        }
        return report.missed().isEmpty() ? 0 : 1;
    }

    private static JsonObject announced(DrillRun run, Drill drill) throws IOException, InterruptedException {
        System.err.println(drill.id() + ": " + drill.description);
        Instant begun = Instant.now();
        JsonObject figures = run.run(drill).put("drill_s", Poll.seconds(begun, Instant.now()));
        System.err.println("  "
                + figures.stream()
                        .map(one -> one.getKey() + "=" + one.getValue())
                        .collect(Collectors.joining(" ")));
        return figures;
    }

    private static List<String> lake() {
        List<String> command = new ArrayList<>(List.of(JAVA));
        Stream.of(System.getProperty("lake.flags", "").split(" "))
                .filter(flag -> !flag.isEmpty() && !flag.startsWith("-Xmx"))
                .forEach(command::add);
        command.addAll(List.of("-Xmx256m", "-jar", System.getProperty("lake.jar")));
        return command;
    }
}
