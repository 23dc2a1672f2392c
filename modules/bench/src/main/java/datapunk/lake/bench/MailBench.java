package datapunk.lake.bench;

import datapunk.lake.bench.mail.MailCopies;
import datapunk.lake.bench.mail.Notmuch;
import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.testkit.MailCorpus;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how soon a first import of real emails is found by words. */
@Command(
        name = "mail",
        description = "Import real emails until search finds them, and compare with notmuch.",
        mixinStandardHelpOptions = true)
final class MailBench extends ServerBench {
    private static final int POLL_MILLIS = 250;
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final String SEARCH = "/api/search?mode=words&limit=1&";

    @Option(names = "--copies", defaultValue = "5", description = "Copies of the 4,150 emails (${DEFAULT-VALUE}).")
    private int copies;

    @Option(names = "--mbox", description = "Give the lake one mbox file instead of the maildir.")
    private boolean isMbox;

    @Option(names = "--jar", paramLabel = "FILE", description = "Measure another build of the lake.")
    private @Nullable Path jar;

    @Option(names = "--no-baseline", description = "Do not run notmuch.")
    private boolean isWithoutBaseline;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        check("--copies", copies, 1, 100);
        List<String> corpus = MailCorpus.loadAll(Path.of(System.getProperty("lake.corpus", "target/mail-corpus")));
        MailCopies emails = MailCopies.write(corpus, copies, folder);
        put("emails", emails.count());
        Cpu.Cost cost;
        try (var lake = jar == null ? start(folder, postgres) : start(jar.toAbsolutePath(), folder, postgres)) {
            cost = Cpu.of(postgres.pid(), lake.pid(), () -> importUntilFound(lake, emails));
            put("peak_rss_mb", Cpu.peakMegabytes(lake.pid()));
        }
        put("searchable_s", cost.wall());
        put("jvm_cpu_s", cost.java());
        put("postgres_cpu_s", cost.database());
        if (!isWithoutBaseline) {
            double baseline = Notmuch.timeIndexing(emails, folder);
            put("notmuch_s", baseline);
            put("searchable_ratio", cost.wall() / baseline);
        }
    }

    /** Asks nothing about search during the import, because that would make the lake start indexing sooner. */
    private void importUntilFound(LakeProcess lake, MailCopies emails) throws IOException, InterruptedException {
        long start = System.nanoTime();
        JsonObject ledger = lake.awaitEnd(lake.importFile(isMbox ? emails.mbox() : emails.maildir()));
        put("stored_s", countSeconds(start));
        if (!"done".equals(ledger.getString("status")) || ledger.getLong("stored") != emails.count()) {
            throw new IOException("The import did not store " + emails.count() + " emails: " + ledger);
        }
        awaitWords(lake, start, words -> words.getLong("indexed") > 0);
        CompletableFuture<Double> firstResults = timeFirstResults(lake, start);
        awaitWords(lake, start, words -> words.getLong("pending") == 0);
        checkAllAreFound(lake, emails);
        put("first_results_s", firstResults.join());
    }

    private static void awaitWords(LakeProcess lake, long start, Predicate<JsonObject> condition)
            throws IOException, InterruptedException {
        while (!condition.test(lake.json("/api/search/status", lake.key()).getJsonObject("words"))) {
            if (countSeconds(start) > LIMIT.toSeconds()) {
                throw new IOException("Indexing has not ended.");
            }
            lake.pause(POLL_MILLIS);
        }
    }

    private static CompletableFuture<Double> timeFirstResults(LakeProcess lake, long start) {
        return lake.ask("GET", SEARCH + "q=people", "").thenApply(response -> {
            var found = new JsonObject(Buffer.buffer(response.body()));
            if (found.getLong("total", 0L) == 0) {
                throw new IllegalStateException("The first search has found nothing: " + found);
            }
            return countSeconds(start);
        });
    }

    private static void checkAllAreFound(LakeProcess lake, MailCopies emails) throws IOException, InterruptedException {
        long found = lake.json(SEARCH + "kind=message", lake.key()).getLong("total");
        if (found != emails.count()) {
            throw new IOException("Search finds " + found + " of " + emails.count() + " emails.");
        }
    }

    private static double countSeconds(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}
