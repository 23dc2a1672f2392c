package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.process.LakeProcess.StartedImport;
import datapunk.lake.bench.search.SearchClient;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the CPU time of the requests for people in a small and a large address book. */
@Command(
        name = "people",
        description = "Request people from a large address book and compare with a small one.",
        mixinStandardHelpOptions = true)
final class PeopleBench extends ServerBench {
    private static final int SMALL = 2_000;

    @Option(
            names = "--contacts",
            defaultValue = "22000",
            description = "Contacts in the large book (${DEFAULT-VALUE}).")
    private int contacts;

    @Option(
            names = "--requests",
            defaultValue = "1000",
            description = "Requests of each kind in a run (${DEFAULT-VALUE}).")
    private int requests;

    @Option(names = "--runs", defaultValue = "3", description = "Alternating runs after a warm-up (${DEFAULT-VALUE}).")
    private int runs;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        List<Map<String, Double>> small = new ArrayList<>();
        List<Map<String, Double>> large = new ArrayList<>();
        try (var lake = startWithoutEmbedding(folder, postgres)) {
            for (int run = 0; run <= Math.max(1, runs); run++) {
                small.add(run(lake, postgres, folder, SMALL));
                large.add(run(lake, postgres, folder, contacts));
                say("small: " + small.getLast() + ", large: " + large.getLast());
            }
        }
        small.removeFirst();
        large.removeFirst();
        for (String kind : small.getFirst().keySet()) {
            double baseline = median(small, run -> run.getOrDefault(kind, 0.0));
            double cost = median(large, run -> run.getOrDefault(kind, 0.0));
            put(kind + "_small_cpu_ms", baseline);
            put(kind + "_large_cpu_ms", cost);
            put(kind + "_cpu_ratio", cost / baseline);
        }
    }

    /** The CPU milliseconds of each kind of request with this many contacts. */
    private Map<String, Double> run(LakeProcess lake, PrivatePostgres postgres, Path folder, int size)
            throws IOException, InterruptedException {
        StartedImport started = lake.importFile(Files.writeString(folder.resolve("contacts.vcf"), writeCards(size)));
        if (lake.awaitEnd(started).getLong("stored") != size) {
            throw new IOException("the contacts were not imported: " + lake.ledger(started));
        }
        new SearchClient(lake).awaitWords(size);
        Map<String, IntFunction<String>> paths = new LinkedHashMap<>();
        paths.put("first", _ -> "");
        paths.put("page", _ -> "");
        paths.put("offset", i -> "?offset=" + i * 37 % (size - 50));
        paths.put("query", i -> "?q=family" + (10 + i % 30) + "x");
        paths.put("person", i -> "/p" + i * 37 % size + "@example.org");
        Map<String, Double> costs = new LinkedHashMap<>();
        for (var path : paths.entrySet()) {
            int count = path.getKey().equals("first") ? 1 : requests;
            Cpu.Cost cost = Cpu.of(postgres.pid(), lake.pid(), () -> {
                for (int i = 0; i < count; i++) {
                    lake.json("/api/people" + path.getValue().apply(i), lake.key());
                }
            });
            costs.put(path.getKey(), 1000 * cost.cpu() / count);
        }
        lake.undo(started.id());
        return costs;
    }

    /** Forty families, so that a query fills a page in both books. */
    private static String writeCards(int size) {
        var text = new StringBuilder();
        for (int i = 0; i < size; i++) {
            text.append("BEGIN:VCARD\nVERSION:3.0\nUID:" + new UUID(size, i) + "\nFN:Given" + i + " Family" + i % 40
                            + "x\n")
                    .append("EMAIL:p" + i + "@example.org\nTEL;TYPE=CELL:+44 7700 " + (900_000 + i) + "\n")
                    .append("ADR:;;" + i + " High Street;Leeds;;;\nREV:20240110T120000Z\nEND:VCARD\n");
        }
        return text.toString();
    }
}
