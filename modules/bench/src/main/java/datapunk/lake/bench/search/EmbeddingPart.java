package datapunk.lake.bench.search;

import datapunk.lake.bench.process.Cpu;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The CPU that the lake and a baseline jar need to embed the same emails. Both import and index them first. Then they
 * take turns, so that a machine whose speed drifts affects both alike.
 */
public final class EmbeddingPart {
    private static final int TURNS = 9;

    /** A lake, and the CPU seconds of each of its turns. */
    private record Contender(SearchClient client, List<Double> seconds) {
        Contender(SearchClient client) {
            this(client, new ArrayList<>());
        }

        double total() {
            return seconds.stream().mapToDouble(Double::doubleValue).sum();
        }
    }

    private EmbeddingPart() {}

    /** Reports the {@code embed_} fields. */
    public static void measure(SearchRun run, List<Path> mailboxes, Path baselineJar)
            throws IOException, InterruptedException {
        try (SearchClient lake = run.startLake(true);
                SearchClient other = run.startBaseline(baselineJar)) {
            run.progress("importing");
            long emails = load(lake, mailboxes);
            if (load(other, mailboxes) != emails) {
                throw new IOException("The lake and the baseline have not stored the same number of emails");
            }
            var own = new Contender(lake);
            var baseline = new Contender(other);
            for (int turn = 1; turn <= TURNS; turn++) {
                long goal = turn == TURNS ? Long.MAX_VALUE : emails * turn / TURNS;
                embed(run, baseline, goal);
                embed(run, own, goal);
                run.progress(String.format(
                        Locale.ROOT,
                        "turn %d of %d: lake %.1f s of CPU, baseline %.1f s",
                        turn,
                        TURNS,
                        own.seconds().getLast(),
                        baseline.seconds().getLast()));
            }
            double[] ratios = IntStream.range(0, TURNS)
                    .mapToDouble(i -> own.seconds().get(i)
                            / Math.max(0.01, baseline.seconds().get(i)))
                    .sorted()
                    .toArray();
            run.report("embed_emails", emails);
            run.report("embed_embedded", embedded(lake));
            run.report("embed_embedded_baseline", embedded(other));
            run.report("embed_cpu_s", own.total());
            run.report("embed_cpu_s_baseline", baseline.total());
            run.report("embed_cpu_ratio", own.total() / baseline.total());
            run.report("embed_cpu_ratio_median", ratios[TURNS / 2]);
        }
    }

    /** Imports and indexes without embedding, and returns the number of emails. */
    private static long load(SearchClient client, List<Path> mailboxes) throws IOException, InterruptedException {
        client.setMeaning(false);
        JsonObject ledger = client.lake().awaitEnd(client.lake().importFiles(mailboxes));
        if (!"done".equals(ledger.getString("status")) || ledger.getLong("stored") == 0) {
            throw new IOException("The import has failed or found no emails: " + ledger.encode());
        }
        client.awaitWords(1);
        return client.status().getJsonObject("words").getLong("indexed");
    }

    private static void embed(SearchRun run, Contender contender, long goal) throws IOException, InterruptedException {
        SearchClient client = contender.client();
        Cpu.Cost cost = Cpu.of(run.postgres().pid(), client.lake().pid(), () -> {
            client.setMeaning(true);
            client.awaitEmbedded(goal);
            client.setMeaning(false);
            // The step that is under way takes up to a second, and belongs to this turn.
            client.lake().pause(1_000);
        });
        contender.seconds().add(cost.cpu());
    }

    private static long embedded(SearchClient client) throws IOException, InterruptedException {
        return client.status().getJsonObject("meaning").getLong("embedded");
    }
}
