package datapunk.lake.bench;

import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times commands from the start of the launcher until their exit, against a running lake with the sample. */
@Command(
        name = "commands",
        description =
                "Time search, status, day and --version, with and without the measures that speed up their start.",
        mixinStandardHelpOptions = true)
final class CommandsBench extends ServerBench {
    private static final List<String> COMMANDS =
            List.of("search hotel booking", "status", "day 2019-05-03", "--version");
    private static final int WARM_UP = 2;
    private static final int POLL_MILLIS = 200;
    private static final Duration CACHE_LIMIT = Duration.ofMinutes(3);

    @Option(names = "--runs", defaultValue = "9", description = "Runs of each command (${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--launcher",
            defaultValue = "${sys:lake.launcher}",
            description = "Measure the launcher of another installation, such as an unpacked release archive.")
    private Path launcher = Path.of("");

    @Option(
            names = "--baseline",
            paramLabel = "LAUNCHER",
            description = "Compare with the launcher of another version.")
    private @Nullable Path baseline;

    private record Run(double seconds, String output) {}

    private record Pair(Run measured, Run baseline) {}

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--runs", runs, 1, 1_000);
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            say("importing the sample");
            lake.importSample();
            lake.awaitDerived(lake.key());
            new SearchClient(lake).awaitWords(1);
        }
        settings.putAll(Map.of(
                "LAKE_DATA", folder.resolve("data").toString(), "LAKE_PORT", "0", "LAKE_DATABASE_URL", postgres.url()));
        Process server = prepare(launcher, List.of("up"), Map.of())
                .redirectOutput(folder.resolve("server.out").toFile())
                .start();
        try {
            awaitCache(server, folder);
            Map<String, Double> ratios = new HashMap<>();
            for (String command : COMMANDS) {
                String name = command.split(" ", -1)[0].replace("-", "");
                ratios.put(name, compare(name, List.of(command.split(" ", -1)), folder));
            }
            ratios.remove("search");
            put("worst_ratio", Collections.max(ratios.values()));
        } finally {
            server.destroy();
            server.waitFor();
        }
    }

    private void awaitCache(Process server, Path folder) throws IOException, InterruptedException {
        Path caches = Files.createDirectories(folder.resolve("data/cache/java/commands"));
        long start = System.nanoTime();
        while (!server.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)
                && System.nanoTime() - start < CACHE_LIMIT.toNanos()) {
            try (Stream<Path> files = Files.list(caches)) {
                Optional<Path> cache =
                        files.filter(file -> file.toString().endsWith(".aot")).findAny();
                if (cache.isPresent() && Files.exists(folder.resolve("data/run/server.properties"))) {
                    put("cache_ready_s", (System.nanoTime() - start) / 1e9);
                    put("cache_megabytes", Files.size(cache.get()) / 1e6);
                    return;
                }
            }
        }
        throw new IOException("The launcher made no cache. It said: " + Files.readString(folder.resolve("server.out")));
    }

    /** The two forms take turns, so that a busy machine slows both alike. Returns the ratio of their medians. */
    private double compare(String name, List<String> words, Path folder) throws IOException, InterruptedException {
        List<Pair> pairs = new ArrayList<>();
        for (int round = -WARM_UP; round < runs; round++) {
            var pair = new Pair(run(prepare(launcher, words, Map.of())), run(prepareBaseline(words, folder)));
            if (round >= 0) {
                pairs.add(pair);
            }
        }
        double seconds = median(pairs, pair -> pair.measured().seconds());
        double before = median(pairs, pair -> pair.baseline().seconds());
        put(name + "_s", seconds);
        put(name + "_baseline_s", before);
        put(name + "_ratio", seconds / before);
        putAny(
                name + "_equal",
                pairs.stream()
                        .allMatch(pair ->
                                pair.measured().output().equals(pair.baseline().output())));
        return seconds / before;
    }

    /** A file of arguments makes this version build all commands, and {@code -Xshare} turns its cache off. */
    private ProcessBuilder prepareBaseline(List<String> words, Path folder) throws IOException {
        if (baseline != null) {
            return prepare(baseline, words, Map.of());
        }
        Path arguments = Files.write(folder.resolve("arguments.txt"), words);
        return prepare(launcher, List.of("@" + arguments), Map.of("LAKE_JVM", "-Xshare:auto"));
    }

    private ProcessBuilder prepare(Path program, List<String> words, Map<String, String> variables) {
        var builder = new ProcessBuilder(program.toAbsolutePath().toString()).redirectErrorStream(true);
        builder.command().addAll(words);
        builder.environment().putAll(settings);
        builder.environment().putAll(variables);
        builder.environment().put("LAKE_COMMAND", "lake");
        return builder;
    }

    private static Run run(ProcessBuilder command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command.command() + " failed: " + output);
        }
        return new Run((System.nanoTime() - start) / 1e9, output);
    }
}
