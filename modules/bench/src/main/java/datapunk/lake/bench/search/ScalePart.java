package datapunk.lake.bench.search;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.testkit.FileTree;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Indexing time, query latency and memory on many synthetic texts, each with a synthetic vector. */
public final class ScalePart {
    /** The baselines are slow and need little warming up. */
    private static final int BASELINE_WARM_UP = 10;

    private static final int SCANS = 40;

    private final SearchRun run;
    private final int size;
    private final Corpus corpus;
    private final List<String> queries;
    private final List<String> warmUp;
    private final Path index;

    /** For this many texts, and this many measured queries per mode. */
    public ScalePart(SearchRun run, int size, int queryCount) {
        this.run = run;
        this.size = size;
        corpus = new Corpus(size);
        List<String> all = corpus.queries(2 * queryCount);
        queries = all.subList(0, queryCount);
        warmUp = all.subList(queryCount, all.size());
        index = run.folder().resolve("data/search");
    }

    /** Reports the fields for latency, indexing and memory. Nothing else runs while a step is timed. */
    public void measure() throws IOException, InterruptedException, SQLException {
        run.progress("importing " + size + " synthetic texts");
        List<Path> files = ExportWriter.write(run.folder().resolve("export"), corpus.entries());
        try (SearchClient client = run.startLake(false)) {
            client.importFiles(files, size);
            // Otherwise the next start would continue this work while the rebuild is timed.
            client.lake().awaitDerived(client.token());
        }
        run.report("texts", size);
        int vectors = storeVectors();
        Path lines = run.folder().resolve("texts.txt");
        try (Writer out = Files.newBufferedWriter(lines)) {
            for (Entry entry : corpus.entries()) {
                out.write(entry.line() + "\n");
            }
        }
        measureLake(indexWithLucene(lines), vectors);
        run.progress("PostgreSQL full-text search");
        try (Connection connection = run.connect()) {
            PostgresFullText baseline = new PostgresFullText(connection);
            baseline.load(lines);
            Latency.of(first(BASELINE_WARM_UP, warmUp), queries, baseline::search)
                    .report(run, "words", "_postgres");
        }
    }

    private int storeVectors() throws IOException, InterruptedException, SQLException {
        run.progress("storing a synthetic vector for each text");
        List<float[]> centres = Stream.concat(queries.stream(), warmUp.stream())
                .map(run.model()::embedQuery)
                .toList();
        try (SyntheticVectors vectors = new SyntheticVectors(centres, size);
                Connection connection = run.connect();
                Statement statement = connection.createStatement()) {
            vectors.store(connection, run.model().id(), corpus.entries());
            statement.execute("vacuum analyze");
            statement.execute("checkpoint");
            run.report("vectors", vectors.count());
            run.report("vectors_synthetic", true);
            Latency.of(
                            first(BASELINE_WARM_UP, warmUp),
                            first(SCANS, queries),
                            query -> vectors.scan(run.model().embedQuery(query)))
                    .report(run, "meaning", "_exact_scan");
            return vectors.count();
        }
    }

    private double indexWithLucene(Path lines) throws IOException {
        run.progress("indexing with bare Lucene");
        long self = ProcessHandle.current().pid();
        double cpu = Cpu.ofProcess(self);
        long start = System.nanoTime();
        try (Stream<String> texts = Files.lines(lines)) {
            new BareLucene(run.folder().resolve("lucene"), Stemming.ENGLISH).index(texts.iterator());
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        run.report("index_s_lucene", seconds);
        run.report("index_cpu_s_lucene", Cpu.ofProcess(self) - cpu);
        return seconds;
    }

    private void measureLake(double luceneSeconds, int vectors) throws IOException, InterruptedException, SQLException {
        run.progress("rebuilding the lake's index");
        // After a short import there is none yet.
        if (Files.exists(index)) {
            FileTree.delete(index);
        }
        try (SearchClient client = run.startLake(true);
                MemoryWatch memory = new MemoryWatch(client.lake().pid())) {
            rebuild(client, luceneSeconds);
            if (!Files.isDirectory(index)) {
                throw new IOException("The lake's index is not in " + index);
            }
            JsonObject meaning = client.status().getJsonObject("meaning");
            if (client.awaitMeaning() != size || embeddingsStored() != vectors) {
                throw new IOException("The lake did not use the " + vectors + " vectors: " + meaning.encode());
            }
            run.progress("searching");
            // The code that all modes share needs some hundred requests until it is compiled.
            for (String query : Collections.nCopies(2, warmUp).stream()
                    .flatMap(List::stream)
                    .toList()) {
                client.firstPage(query, "words");
            }
            for (String mode : List.of("words", "meaning", "hybrid")) {
                Latency.of(warmUp, queries, query -> client.firstPage(query, mode))
                        .report(run, mode, "");
            }
            measureQuotes(client);
            // Embedding long documents takes more memory than embedding queries.
            int added = 5 * queries.size();
            client.importFiles(
                    ExportWriter.write(run.folder().resolve("later"), corpus.entries(size, size + added)), added);
            client.awaitMeaning();
            run.report("peak_rss_mb", memory.peakMegabytes(index));
            run.report("peak_rss_mb_with_index", Cpu.peakMegabytes(client.lake().pid()));
        }
    }

    /** Asks each question with and without quotes. The order alternates, because the second request finds warm caches. */
    private void measureQuotes(SearchClient client) throws IOException, InterruptedException {
        List<String> questions = corpus.listQuestions(2 * queries.size());
        for (String question : questions.subList(queries.size(), questions.size())) {
            client.search(question, "quotes=true");
        }
        var without = new double[queries.size()];
        var added = new double[queries.size()];
        double quotes = 0;
        for (int i = 0; i < added.length; i++) {
            for (boolean hasQuotes : List.of(i % 2 == 0, i % 2 != 0)) {
                long start = System.nanoTime();
                JsonObject page = client.search(questions.get(i), "quotes=" + hasQuotes);
                double millis = (System.nanoTime() - start) / 1e6;
                added[i] += hasQuotes ? millis : -millis;
                without[i] += hasQuotes ? 0 : millis;
                quotes +=
                        page.containsKey("quotes") ? page.getJsonArray("quotes").size() : 0;
            }
        }
        Latency.summarise(added, quotes / added.length).report(run, "quotes_added", "");
        run.report(
                "question_p95_ms_without_quotes", Latency.summarise(without, 0).p95());
    }

    private void rebuild(SearchClient client, double luceneSeconds) throws IOException, InterruptedException {
        long start = System.nanoTime();
        double jvm = Cpu.ofProcess(client.lake().pid());
        double postgres = Cpu.ofServer(run.postgres().pid());
        client.awaitWords(size);
        double seconds = (System.nanoTime() - start) / 1e9;
        double postgresSeconds = Cpu.ofServer(run.postgres().pid()) - postgres;
        run.report("index_s", seconds);
        run.report("index_cpu_s", Cpu.ofProcess(client.lake().pid()) - jvm + postgresSeconds);
        run.report("index_cpu_s_postgres", postgresSeconds);
        run.report("index_ratio_to_lucene", seconds / luceneSeconds);
    }

    /** Counts every embedding ever stored, so it shows if the lake has replaced a synthetic one. */
    private long embeddingsStored() throws SQLException {
        try (Connection connection = run.connect();
                Statement statement = connection.createStatement();
                var row = statement.executeQuery("select max(last) from embedding_state")) {
            row.next();
            return row.getLong(1);
        }
    }

    private static List<String> first(int count, List<String> queries) {
        return queries.subList(0, Math.min(count, queries.size()));
    }
}
