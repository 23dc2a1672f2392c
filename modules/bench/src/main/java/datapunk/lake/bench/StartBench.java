package datapunk.lake.bench;

import datapunk.lake.sample.RecordsFile;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the start of a new lake and its first import, with and without the JDK's ahead-of-time cache. */
@Command(
        name = "start",
        description = "Compare the start and the first import with and without the JDK's AOT cache.",
        mixinStandardHelpOptions = true)
final class StartBench extends ImportBench {
    private static final long TRAINING_POINTS = 100_000;

    @Option(names = "--points", defaultValue = "1000000", description = "Points of the import (${DEFAULT-VALUE}).")
    private long points;

    @Option(names = "--runs", defaultValue = "5", description = "Pairs of new processes (${DEFAULT-VALUE}).")
    private int runs;

    private record Run(double ready, double firstImport) {
        double total() {
            return ready + firstImport;
        }
    }

    private record Pair(Run plain, Run cached) {}

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        Path cache = folder.resolve("lake.aot");
        Path classes = folder.resolve("classes");
        run(folder, postgres, TRAINING_POINTS, List.of("-XX:DumpLoadedClassList=" + classes));
        long trainingStart = System.nanoTime();
        create(classes, cache);
        put("aot_training_s", (System.nanoTime() - trainingStart) / 1e9);
        put("aot_megabytes", Files.size(cache) / 1e6);
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < Math.max(1, runs); i++) {
            pairs.add(new Pair(
                    run(folder, postgres, points, List.of()),
                    run(
                            folder,
                            postgres,
                            points,
                            List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache, "-XX:+VerifySharedSpaces"))));
        }
        put("ready_s", median(pairs, pair -> pair.plain().ready()));
        put("aot_ready_s", median(pairs, pair -> pair.cached().ready()));
        put("first_import_s", median(pairs, pair -> pair.plain().firstImport()));
        put("aot_first_import_s", median(pairs, pair -> pair.cached().firstImport()));
        put(
                "aot_gain",
                median(pairs, pair -> 1 - pair.cached().total() / pair.plain().total()));
    }

    /** Creates the cache as the launcher does. */
    private static void create(Path classes, Path cache) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(System.getProperty("lake.flags", "").split(" ")));
        command.addAll(List.of("-Xshare:dump", "-XX:+AOTClassLinking", "-cp", System.getProperty("lake.jar", "")));
        command.addAll(List.of("-XX:SharedClassListFile=" + classes, "-XX:SharedArchiveFile=" + cache));
        Shell.Result result = Shell.run(command);
        if (!result.ok()) {
            throw new IOException("the cache could not be created: " + result.output());
        }
    }

    private Run run(Path folder, PrivatePostgres postgres, long count, List<String> flags)
            throws IOException, InterruptedException {
        Path file = folder.resolve(count + ".json");
        if (Files.notExists(file)) {
            write(file, out -> RecordsFile.write(count, out));
        }
        try (var lake = startEmpty(folder, postgres, "started", "", flags)) {
            return new Run(
                    lake.readySeconds(),
                    timed("first import " + flags, lake, postgres, count, () -> lake.importFile(file))
                            .wall());
        }
    }
}
